/**
 * "Show it to me": random runs with a mistake, made beside the page until one breaks its promise. That run
 * is opened a little before the breach, plays up to it, and holds there.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { isSame } from '../../engine/index.ts';
import type { Micros, Run } from '../../engine/index.ts';
import { encodeLink } from '../../share/link.ts';
import { openTrial } from '../../worker/trial/client.ts';
import type { OpenTrial } from '../../worker/trial/client.ts';
import type { Caught, FromTrial } from '../../worker/trial/messages.ts';
import type { App } from '../state/app.ts';
import type { MistakeName } from '../run/mistakes.ts';

export type { Caught } from '../../worker/trial/messages.ts';

export interface Hunting {
  /** What is looked for; null: nothing. */
  readonly mistake: MistakeName | null;
  /** Runs that were made for it. */
  readonly runs: number;
  /** One of them broke, and is being made simpler. */
  readonly broken: boolean;
  /** None broke, or there is nobody to make them; about the mistake looked for last. */
  readonly failed: 'none' | 'broke' | null;
}

/** What is said once it is found, and at the moment itself. */
export interface Telling {
  readonly coming: (runs: number, promise: string) => string;
  readonly now: (caught: Caught) => string;
}

export interface Hunt {
  readonly store: StoreApi<Hunting>;
  readonly begin: (mistake: MistakeName, telling: Telling) => void;
  readonly stop: () => void;
}

const NOTHING: Hunting = { mistake: null, runs: 0, broken: false, failed: null };

/** Enough to see how it stands before it breaks. */
const BEFORE: Micros = 2_000_000;

const isOf = ({ seed, settings }: Run, { run }: Caught): boolean =>
  seed === run.seed && isSame(settings, run.settings);

/** Plays up to the breach and holds there, unless another run takes the place of this one. */
function holdAt(app: App, caught: Caught, story: string): void {
  let shown = false;
  const stop = app.store.subscribe(({ run, playhead, replaying }) => {
    const here = isOf(run, caught);
    if (here && !shown) shown = true;
    else if (shown && !here) stop();
    if (!here || replaying !== null || playhead < caught.breach.at) return;
    stop();
    app.actions.play(false);
    // What its log lacks stands in the copy itself.
    if (caught.breach.evidence?.kind === 'lacks-committed')
      app.actions.inspect(caught.breach.evidence.host);
    app.store.setState({ notice: { key: 'told', parameters: { story } } });
  });
}

export function createHunt(app: App, open: OpenTrial): Hunt {
  const store = createStore<Hunting>(() => NOTHING);
  /** Where to go on: whoever asks again sees another one. */
  const next = new Map<MistakeName, number>();
  let close: (() => void) | null = null;

  const end = (state: Partial<Hunting>): void => {
    close?.();
    close = null;
    store.setState({ ...NOTHING, ...state });
  };

  const show = (caught: Caught, runs: number, { coming, now }: Telling): void => {
    const link = encodeLink({ run: caught.run, playhead: Math.max(0, caught.breach.at - BEFORE) });
    if (!link.ok) {
      end({ failed: 'broke' });
      return;
    }
    end({});
    app.actions.openLink(link.value, coming(runs, caught.promise));
    holdAt(app, caught, now(caught));
  };

  const begin = (mistake: MistakeName, telling: Telling): void => {
    end({ mistake });
    const from = next.get(mistake) ?? 1;
    const hear = (message: FromTrial): void => {
      // What was still on its way when somebody had enough.
      if (store.getState().mistake !== mistake) return;
      if (message.kind === 'none') end({ failed: 'none' });
      else if (message.kind === 'caught') {
        next.set(mistake, message.caught.seed + 1);
        show(message.caught, store.getState().runs, telling);
      } else if (message.kind !== 'sampled')
        store.setState({ runs: message.runs, broken: message.kind === 'broken' });
    };
    const died = (): void => end({ failed: 'broke' });
    try {
      close = open({ kind: 'hunt', mistake, from }, hear, died);
    } catch {
      // There are no workers here.
      died();
    }
  };

  return { store, begin, stop: () => end({}) };
}

const hunts = new WeakMap<App, Hunt>();

/** The application's one hunt. */
export function huntOf(app: App, open = openTrial): Hunt {
  let hunt = hunts.get(app);
  if (!hunt) hunts.set(app, (hunt = createHunt(app, open)));
  return hunt;
}
