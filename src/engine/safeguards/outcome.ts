/**
 * Measures the aspects of a run that a safeguard (a protective feature, such as Raft's pre-vote)
 * can change.
 */
import { countOutcomes } from '../analysis/outcomes.ts';
import type { RunObserver } from '../kernel/ports.ts';
import { measureDivergence } from '../measure/divergence.ts';
import type { ANOMALY_OUTCOMES } from '../measure/outcomes/types.ts';
import type { Micros } from '../model.ts';
import { LEADERSHIP_TRANSFER_MICROS } from '../scenario/meaning.ts';
import type { Run } from '../scenario/types.ts';
import { REPLAY_STEP_MICROS, runWithProgress } from '../what-if/replay.ts';
import type { ReplayWatcher, Replayer } from '../what-if/replay.ts';

/** A computation that yields wherever it can be suspended. */
export type SuspendableComputation<Result> = Generator<undefined, Result, undefined>;

/** The figures of one run that a safeguard can affect, such as its anomalies and leader changes. */
export interface SafeguardOutcome extends Readonly<
  Record<(typeof ANOMALY_OUTCOMES)[number], number>
> {
  readonly requests: number;
  readonly answered: number;
  readonly elections: readonly { readonly at: Micros; readonly host: string }[];
  /**
   * The number of elections won after the first, except those that a leadership transfer requested.
   */
  readonly newLeaders: number;
  /** How long each replica of a leaderless service lacked the newest version. */
  readonly behind: readonly Micros[];
}

interface Sampled {
  readonly won: { readonly at: Micros; readonly slot: number }[];
  /** How long each replica lacked the newest version, indexed by replica slot. */
  readonly behind: Micros[];
}

const WATCH: ReplayWatcher<Sampled> = {
  countSoFar: countOutcomes,
  create(simulation) {
    const { won, behind }: Sampled = { won: [], behind: [] };
    const noted: RunObserver['noted'] = (at, slot, { kind }) => {
      if (kind === 'became-leader') won.push({ at, slot });
    };
    const sample = (): void => {
      const { replicas, requests } = simulation();
      const services = requests.measurer.world.services.filter(
        ({ slots }) => replicas[slots[0]!]!.protocol.agreesBy === 'versions',
      );
      const { differing } = measureDivergence({ services }, { replicas });
      for (const slot of new Set(differing.flatMap(({ slots }) => slots)))
        behind[slot] = (behind[slot] ?? 0) + REPLAY_STEP_MICROS;
    };
    return { won, behind, observer: { noted }, sample };
  },
};

export function* measureSafeguardOutcome(
  replayer: Replayer,
  { run, until, service }: { readonly run: Run; readonly until: Micros; readonly service: string },
  isRetained: boolean,
): SuspendableComputation<SafeguardOutcome> {
  const replay = replayer.replay(run, until, WATCH, isRetained);
  const { simulation, seen } = yield* runWithProgress(replay, () => undefined);
  const { scenario, played } = simulation;
  const own = simulation.requests.measurer.world.services.find(({ name }) => name === service)!;
  const elections = seen.won.flatMap(({ at, slot }) => {
    const host = scenario.services[service]!.hosts[own.slots.indexOf(slot)];
    return host === undefined ? [] : { at, host };
  });
  const transfers = [...scenario.timeline, ...played.interventions].filter(
    (intervention) => intervention.kind === 'transfer',
  );
  const isAskedFor = ({ at, host }: (typeof elections)[number]): boolean =>
    transfers.some(
      (transfer) =>
        transfer.host === host &&
        transfer.at <= at &&
        at <= transfer.at + LEADERSHIP_TRANSFER_MICROS,
    );
  const { requests, refused, timedOut, notSent, staleRead, lostWrite, otherAnomaly } =
    countOutcomes(simulation).wholeRun;
  return {
    requests,
    answered: requests - refused - timedOut - notSent,
    staleRead,
    lostWrite,
    otherAnomaly,
    elections,
    newLeaders: elections.slice(1).filter((election) => !isAskedFor(election)).length,
    behind: own.slots.map((slot) => seen.behind[slot] ?? 0),
  };
}
