/** Acts on a run as the page does in free play, through the worker's own code. */
import { DEFAULT_PREFERENCES } from '../../../src/app/persistence/saved.ts';
import { initialState } from '../../../src/app/run/initial.ts';
import type { State } from '../../../src/app/state/state.ts';
import type { Run } from '../../../src/library.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { en } from '../../../src/ui/text/en.ts';
import { captionOfRun } from '../../../src/ui/live/caption/run-caption.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { checkpointOf } from '../../../src/worker/shared/messages.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { SECOND, pay, runOf, simulated, valueOf } from '../../engine/runs.ts';

const LIGHT = { path: 'traffic', value: 'light' };
export const PLAYGROUND = runOf({ mode: 'cp', settings: [LIGHT] });
export const CRASH_LEADER = { kind: 'crash', host: 'bkc', meant: { leaderOf: 'main' } } as const;

export const hostOf = (run: Run) =>
  new RunHost(checkpointOf(run, 0), { ...fullEngine, wallMs: () => 0 });

export const after = (run: Run, time: number, action, play: 'free' | 'stepping' = 'free'): Run =>
  hostOf(run).record(time, [action], play).checkpoint.run;

export const withTimeout = (run: Run, min: number): Run => ({
  ...run,
  settings: [
    ...run.settings,
    { path: 'services.main.raft.electionTimeoutMin', value: min },
    { path: 'services.main.raft.electionTimeoutMax', value: 2 * min },
  ],
});

export const throughLink = (run: Run): Run =>
  valueOf(decodeLink(valueOf(encodeLink({ run, playhead: 0 })))).run;

export function stateAt(run: Run, playhead: number): State {
  const simulation = simulated(run, playhead);
  return {
    ...initialState(DEFAULT_PREFERENCES, false),
    guided: null,
    scenario: simulation.scenario,
    summary: summarizeRun(simulation),
    mode: run.mode!,
    run,
    playhead,
  };
}

export const captionAt = (run: Run, playhead: number) => captionOfRun(en, stateAt(run, playhead));

/** Asha pays ₹400 just after `time`. Returns that run, and the stops that her payment will reach. */
export function withPayment(run: Run, time: number) {
  const paid = after(run, time, pay(0, 'asha', 400));
  return { run: paid, stops: stateAt(paid, time + 3 * SECOND).summary.payment!.stops };
}

/** The panel's own button: crashes the leader, or else the coordinator, and loses its messages. */
export function crashedAtStop(run: Run, time: number): Run {
  const { summary, scenario } = stateAt(run, time);
  const coordinator = scenario.services['main']!.hosts[summary.payment!.operation.replica];
  const target =
    run.mode === 'cp' ? { ...CRASH_LEADER, host: summary.leader } : { host: coordinator };
  return after(run, time, { kind: 'crash', ...target, losesMessages: true }, 'stepping');
}
