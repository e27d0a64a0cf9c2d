/**
 * Histories that somebody brought, and what judges say of them. Kept beside the application: to close
 * the panel neither stops a judge nor forgets what was found, and the run on screen never notices.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { RecordedModel } from '../../engine/index.ts';
import { decoded } from '../../files/decode.ts';
import { openJudge } from '../../worker/judge/client.ts';
import type { OpenJudge } from '../../worker/judge/client.ts';
import type {
  Failure,
  FileQuestion,
  Finding,
  FromJudge,
  JudgedHistory,
  Promises,
} from '../../worker/judge/messages.ts';
import type { App } from '../state/app.ts';
import { Seat } from './judge-seat.ts';

export type {
  Explanation,
  Finding,
  JudgedHistory,
  JudgedRecord,
} from '../../worker/judge/messages.ts';

/** Shares, 0 to 1: of the file that is read, of the history in hand that is explained. */
export interface Progress {
  readonly read: number;
  readonly explained: number;
}

export interface Judging {
  /** What is judged, or was last; null: nothing so far. */
  readonly file: File | null;
  /** Null: all that there is has been judged. */
  readonly progress: Progress | null;
  /** Somebody had enough: what is there is not all. */
  readonly stopped: boolean;
  readonly failure: Failure | null;
  /** In file order; of each finding only the first ones, however many there are. */
  readonly histories: readonly JudgedHistory[];
  readonly counts: Readonly<Record<Finding, number>>;
  /** Place of the history whose proof is shown; null: the list is. */
  readonly chosen: number | null;
  /** The one that was shown before the list. */
  readonly left: number | null;
  /** It is looked at more closely: on every rung of the ladder, or as another model. */
  readonly again: Progress | null;
  /** What the chosen one kept and broke; null: not there yet. */
  readonly promises: Promises | null;
}

export interface Judge {
  readonly store: StoreApi<Judging>;
  readonly check: (file: File) => void;
  readonly stop: () => void;
  /** Forgets the file: there is room for another. */
  readonly putAway: () => void;
  readonly choose: (place: number | null) => void;
  /** The chosen history once more, as if its system had promised to be that. */
  readonly judgeAs: (model: RecordedModel) => void;
}

const NOTHING: Judging = {
  file: null,
  progress: null,
  stopped: false,
  failure: null,
  histories: [],
  counts: { violated: 0, broken: 0, unknown: 0, ok: 0 },
  chosen: null,
  left: null,
  again: null,
  promises: null,
};
const BEGUN: Progress = { read: 0, explained: 0 };

/**
 * Takes a seat for one question about a file; `onEnd` hears null when all of it was judged. A judge that
 * dies may have been killed by anything: `again` asks another, once.
 */
function askAbout(
  seat: Seat,
  question: FileQuestion,
  onNews: (message: FromJudge) => void,
  onEnd: (failure: Failure | null) => void,
  again: (() => void) | null,
): void {
  const ask = seat.take(
    (message) => {
      if (message.kind !== 'done' && message.kind !== 'failed') {
        onNews(message);
        return;
      }
      seat.leave();
      onEnd(message.kind === 'failed' ? message.why : null);
    },
    again ?? (() => onEnd('broke')),
  );
  ask(question);
}

export function createJudge(open: OpenJudge): Judge {
  const store = createStore<Judging>(() => NOTHING);
  const all = new Seat(open);
  const one = new Seat(open);

  const check = (file: File, again = false): void => {
    one.leave();
    store.setState({ ...NOTHING, file, progress: BEGUN });
    const question = { kind: 'file', file, name: file.name, model: null, only: null } as const;
    askAbout(
      all,
      question,
      (message) => {
        if (message.kind !== 'judged') return;
        const { histories, counts, read, explained } = message;
        store.setState((now) => ({
          progress: { read, explained },
          histories: histories.length > 0 ? [...now.histories, ...histories] : now.histories,
          counts,
        }));
      },
      (failure) => {
        store.setState({ progress: null, failure });
        // Of one there is nothing to choose.
        const [only, ...others] = store.getState().histories;
        if (only && others.length === 0) choose(only.place);
      },
      again ? null : () => check(file, true),
    );
  };

  /** Closely, and as another model if one is named: the file is read again up to that history. */
  const look = (place: number, model: RecordedModel | null, again = false): void => {
    const { file } = store.getState();
    if (!file) return;
    store.setState({ chosen: place, again: BEGUN, promises: null });
    const question = { kind: 'file', file, name: file.name, model, only: place } as const;
    askAbout(
      one,
      question,
      (message) => {
        if (message.kind === 'promises') store.setState({ promises: message.promises });
        if (message.kind !== 'judged') return;
        const { histories, read, explained } = message;
        const [judged] = histories;
        store.setState((now) => ({
          again: { read, explained },
          ...(judged ? replaced(now, judged) : {}),
        }));
      },
      (failure) => store.setState({ again: null, failure }),
      again ? null : () => look(place, model, true),
    );
  };

  const choose = (chosen: number | null): void => {
    one.leave();
    store.setState((now) => ({ chosen, left: now.chosen, again: null, promises: null }));
    const history = store.getState().histories.find(({ place }) => place === chosen);
    if (history && history.finding !== 'broken') look(history.place, modelOf(history));
  };

  return {
    store,
    check: (file) => check(file),
    stop: () => {
      all.leave();
      store.setState({ progress: null, stopped: true });
    },
    putAway: () => {
      all.leave();
      one.leave();
      store.setState(NOTHING);
    },
    choose,
    judgeAs: (model) => {
      const { chosen } = store.getState();
      if (chosen !== null) look(chosen, model);
    },
  };
}

/** As what it was judged last, where the file does not say what it is. */
function modelOf({ fits, judged }: JudgedHistory): RecordedModel | null {
  const model = judged.kind === 'history' ? judged.judgement.model : null;
  return fits.find((each) => each === model) ?? null;
}

/** It is counted as what it is found to be now. What else it might be, only the first judge could say. */
function replaced({ histories, counts }: Judging, again: JudgedHistory): Partial<Judging> {
  const before = histories.find(({ place }) => place === again.place);
  if (!before) return {};
  const now = { ...again, fits: before.fits };
  const others = { ...counts, [before.finding]: counts[before.finding] - 1 };
  return {
    histories: histories.map((each) => (each === before ? now : each)),
    counts: { ...others, [now.finding]: others[now.finding] + 1 },
  };
}

const judges = new WeakMap<App, Judge>();

/** Of a file's text, to see what it is. */
const BEGINNING = 4096;

/** What somebody let go over the page: a scenario, a system or a run is opened, anything else is checked. */
export async function bringFile(app: App, file: File): Promise<void> {
  const beginning = /\.json[c5]?$/i.test(file.name)
    ? decoded(new Uint8Array(await file.slice(0, BEGINNING).arrayBuffer()))
    : '';
  if (/(?:^|[{,])\s*["“']?(?:scenario|sites|scoreboard|readings)["”']?\s*:/m.test(beginning)) {
    app.actions.openPanel(null);
    await app.actions.openTextFile(file);
    return;
  }
  judgeOf(app).check(file);
  app.actions.openPanel('histories');
}

/** The application's judge. */
export function judgeOf(app: App, open = openJudge): Judge {
  let judge = judges.get(app);
  if (!judge) judges.set(app, (judge = createJudge(open)));
  return judge;
}
