/**
 * Measures what each safeguard (a protective feature, such as Raft's pre-vote) prevents, by
 * replaying a run with the safeguard on and off. A difference is attributed to the safeguard only
 * if it also appears with several other random seeds.
 *
 * A safeguard may seem to make no difference because other safeguards prevent the same harm. It is
 * then measured again with those other safeguards switched off.
 */
import type { Micros } from '../model.ts';
import { resolveScenario } from '../run/resolve.ts';
import type { Intervention, Run } from '../scenario/types.ts';
import type { ReplayUpdate } from '../what-if/replay.ts';
import type { SafeguardId, SafeguardScope } from './list.ts';
import { measureSafeguardOutcome } from './outcome.ts';
import { LEADERSHIP_TRANSFER_MICROS } from '../scenario/meaning.ts';
import { Replayer } from '../what-if/replay.ts';
import { significantHarmsOf } from './harm.ts';
import type { SafeguardOutcomePair, SafeguardHarm } from './harm.ts';
import type { SafeguardOutcome, SuspendableComputation } from './outcome.ts';
import { safeguardsOfRun, withSafeguards } from './switch.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';

export interface SafeguardTaskInput extends SafeguardScope {
  readonly run: Run;
  readonly until: Micros;
}

export interface SafeguardRow extends SafeguardOutcomePair {
  readonly id: SafeguardId;
  /** The outcome of the run with its current settings. */
  readonly now: SafeguardOutcome;
  /** The harms that the safeguard prevented. The list is empty if it made no difference. */
  readonly harms: readonly SafeguardHarm[];
  /**
   * Other safeguards that prevent the same harm, and so would hide this safeguard's effect. They
   * are switched off in both of the compared runs.
   */
  readonly alsoOff: readonly SafeguardId[];
  /**
   * True if the run is worse without the safeguard, but this may be chance, because some of the
   * other seeds do not show the harm.
   */
  readonly isChance: boolean;
}

/**
 * How many other seeds must confirm a harm. More are needed if a fault loses messages at random,
 * since chance then plays a larger part.
 */
const OTHER_SEEDS = { usual: 4, withRandomLoss: 12 };
/**
 * How long the replays with other seeds continue after the last intervention, provided that all the
 * harm is visible by then.
 */
const AFTERMATH: Micros = 6_000_000;

const isRandomLoss = (intervention: Intervention): boolean =>
  intervention.kind === 'storm' ||
  (intervention.kind === 'set' && intervention.path.endsWith('.loss'));

function interventionsOf(run: Run): Intervention[] {
  const scenario = resolveScenario(run);
  return scenario.ok ? playedInterventions(scenario.value, run) : [];
}

/**
 * Returns the leadership transfers to add when this run is replayed with another seed. Another seed
 * could elect another leader, and so turn "isolate the leader" into "isolate a follower". To
 * prevent that, each transfer restores this run's leader just before a fault.
 *
 * A fault needs no transfer if its target is "whichever host is the leader" (see `meant`). The
 * faults in a scenario's timeline always name a fixed target.
 */
export function leaderPreservingTransfers(
  run: Run,
  service: string,
  { elections }: SafeguardOutcome,
): Intervention[] {
  const faults = interventionsOf(run).filter(
    ({ kind }) => kind !== 'invoke' && kind !== 'transfer',
  );
  return elections.flatMap(({ at: since, host }, index) => {
    const next = Math.min(...faults.map(({ at }) => at).filter((at) => at > since));
    const isMeant = faults.some(
      ({ at, meant }) => at === next && (meant?.ledBy ?? meant?.leaderOf),
    );
    if (isMeant || next >= (elections[index + 1]?.at ?? Infinity)) return [];
    return {
      kind: 'transfer',
      at: Math.max(since, next - LEADERSHIP_TRANSFER_MICROS),
      service,
      host,
    };
  });
}

/**
 * Returns the run with `offset` added to its seed, and with `transfers` among its interventions.
 */
export const withSeedOffset = (
  run: Run,
  offset: number,
  transfers: readonly Intervention[],
): Run => ({
  ...run,
  seed: (run.seed + offset) >>> 0,
  interventions: [...transfers, ...run.interventions].sort((a, b) => a.at - b.at),
});

const keyOf = (run: Run): string =>
  JSON.stringify({ ...run, settings: run.settings.toSorted((a, b) => (a.path < b.path ? -1 : 1)) });

type Measure = (run: Run, end: Micros) => SuspendableComputation<SafeguardOutcome>;

/**
 * Creates the background task of the Safeguards tab. While a run plays, each call of the task
 * reuses the outcomes that the previous call measured.
 */
export function createSafeguardMeasurer(replayer = new Replayer()) {
  let outcomes = new Map<string, SafeguardOutcome>();
  return (input: SafeguardTaskInput) => {
    const { service } = input;
    const earlier = outcomes;
    outcomes = new Map();
    return measureRows(input, function* (run, until) {
      const name = `${service} ${until} ${keyOf(run)}`;
      // Cache only the simulations that use the run's own seed. There are too many simulations with
      // other seeds to keep them all.
      const isRetained = until === input.until && run.seed === input.run.seed;
      const outcome =
        outcomes.get(name) ??
        earlier.get(name) ??
        (yield* measureSafeguardOutcome(replayer, { run, until, service }, isRetained));
      outcomes.set(name, outcome);
      return outcome;
    });
  };
}

function* measureRows(
  { run, until, ...scope }: SafeguardTaskInput,
  measure: Measure,
): Generator<ReplayUpdate<SafeguardRow> | undefined> {
  const safeguards = safeguardsOfRun(run, scope);
  if (safeguards.length === 0) return;
  const now = yield* measure(run, until);
  const lastAt = interventionsOf(run).reduce(
    (last, { at }) => (at <= until ? Math.max(last, at) : last),
    0,
  );
  const seedCount =
    OTHER_SEEDS[interventionsOf(run).some(isRandomLoss) ? 'withRandomLoss' : 'usual'];
  const soon = Math.min(until, lastAt + AFTERMATH);
  const transfers = leaderPreservingTransfers(run, scope.service, now);

  function* rowOf(
    id: SafeguardId,
    alsoOff: readonly SafeguardId[],
  ): SuspendableComputation<SafeguardRow> {
    const base = withSafeguards(run, scope, alsoOff, false);
    const on = withSafeguards(base, scope, [id], true);
    const off = withSafeguards(base, scope, [id], false);
    function* pairAt(
      end: Micros,
      vary = (unchanged: Run) => unchanged,
    ): SuspendableComputation<SafeguardOutcomePair> {
      return { on: yield* measure(vary(on), end), off: yield* measure(vary(off), end) };
    }
    const pair = yield* pairAt(until);
    const seen = significantHarmsOf(pair);
    const early = seen.length > 0 ? significantHarmsOf(yield* pairAt(soon)) : [];
    const end = seen.every((harm) => early.includes(harm)) ? soon : until;
    let harms = seen;
    for (let offset = 1; offset <= seedCount && harms.length > 0; offset++) {
      const again = significantHarmsOf(
        yield* pairAt(end, (variant) => withSeedOffset(variant, offset, transfers)),
      );
      harms = harms.filter((harm) => again.includes(harm));
    }
    return {
      id,
      now,
      ...pair,
      harms,
      alsoOff,
      isChance: seen.length > 0 && harms.length === 0,
    };
  }

  for (const [index, { id, hiddenBy = [] }] of safeguards.entries()) {
    const alone = yield* rowOf(id, []);
    const hiding = hiddenBy.filter((other) =>
      safeguards.some((safeguard) => safeguard.id === other && safeguard.isOn),
    );
    const uncovered =
      alone.harms.length === 0 && hiding.length > 0 ? yield* rowOf(id, hiding) : alone;
    const row = uncovered.harms.length > 0 ? uncovered : alone;
    yield { progress: (index + 1) / safeguards.length, measured: [index, row] };
  }
}
