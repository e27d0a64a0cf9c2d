/** Searches random runs in a worker until an injected bug violates a property, then plays that run to the violation. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { isSameRunPart, type Micros, type Run } from '../../../engine/index.ts';
import { encodeLink } from '../../../formats/link/link.ts';
import type { BugSearchResult } from '../../../worker/tasks/bug-search.ts';
import type { App } from '../../../app/state/app.ts';
import type { InjectedBugName } from '../../../app/run/bugs.ts';
import { perApp } from '../../../app/state/per-app.ts';
import { createTaskRunner } from '../../../worker/tasks/client.ts';

interface BugSearchState {
  /** The injected bug being searched for, or null if idle. */
  readonly bug: InjectedBugName | null;
  readonly runCount: number;
  /** True once a failing run is found and is being shrunk. */
  readonly isShrinking: boolean;
  /** Why the last search failed: 'none' if no run violated the property, 'broke' on an error. */
  readonly failure: 'none' | 'broke' | null;
}

/** Notices shown when a failing run is found (`beforeViolation`) and when playback reaches the violation (`atViolation`). */
interface BugSearchText {
  readonly beforeViolation: (runs: number, property: string) => string;
  readonly atViolation: (caught: BugSearchResult) => string;
}

export interface BugSearch {
  readonly store: StoreApi<BugSearchState>;
  readonly begin: (bug: InjectedBugName, text: BugSearchText) => void;
  readonly stop: () => void;
}

const NOTHING: BugSearchState = { bug: null, runCount: 0, isShrinking: false, failure: null };

/** Playback starts this long before the violation, so that the user first sees the healthy state. */
const BEFORE: Micros = 2_000_000;

const isOf = ({ seed, settings }: Run, { run }: BugSearchResult): boolean =>
  seed === run.seed && isSameRunPart(settings, run.settings);

/** Pauses playback at the violation found by the bug search, unless another run is opened first. */
function holdAt(app: App, caught: BugSearchResult, story: string): void {
  let shown = false;
  const stop = app.store.subscribe(({ run, playhead, seekStatus }) => {
    const here = isOf(run, caught);
    if (here && !shown) shown = true;
    else if (shown && !here) stop();
    if (!here || seekStatus !== null || playhead < caught.violation.at) return;
    stop();
    app.actions.play(false);
    // If the bug left a replica without a committed log entry, open that replica in the inspector to show its log.
    if (caught.violation.evidence?.kind === 'lacks-committed')
      app.actions.inspect(caught.violation.evidence.host);
    app.store.setState({ notice: { key: 'told', parameters: { story } } });
  });
}

export function createBugSearch(app: App, runner = createTaskRunner()): BugSearch {
  const store = createStore<BugSearchState>(() => NOTHING);
  /** Next seed per bug, so that a repeated search finds a different run. */
  const next = new Map<InjectedBugName, number>();

  const end = (state: Partial<BugSearchState>): void => {
    runner.stop();
    store.setState({ ...NOTHING, ...state });
  };

  const show = (
    caught: BugSearchResult,
    runs: number,
    { beforeViolation, atViolation }: BugSearchText,
  ): void => {
    const link = encodeLink({
      run: caught.run,
      playhead: Math.max(0, caught.violation.at - BEFORE),
    });
    if (!link.ok) {
      end({ failure: 'broke' });
      return;
    }
    end({});
    app.actions.openLink(link.value, beforeViolation(runs, caught.violatedProperty));
    holdAt(app, caught, atViolation(caught));
  };

  const begin = (bug: InjectedBugName, text: BugSearchText): void => {
    end({ bug });
    runner.start('bugSearch', [{ bugName: bug, firstSeed: next.get(bug) ?? 1 }], {
      onResult: (progress) => {
        if (progress.kind === 'found') {
          next.set(bug, progress.result.seed + 1);
          show(progress.result, store.getState().runCount, text);
        } else
          store.setState({
            runCount: progress.runCount,
            isShrinking: progress.kind === 'shrinking',
          });
      },
      // Showing a failing run stops the search, so it only finishes if there is none.
      onDone: () => end({ failure: 'none' }),
      onError: () => end({ failure: 'broke' }),
    });
  };

  return { store, begin, stop: () => end({}) };
}

export const bugSearchOf = perApp(createBugSearch);
