/**
 * Evaluates the readings of lessons. A reading is a named value measured in a run. Lessons refer to
 * readings by short names, such as `delhi.answered`, which this module expands to full definitions.
 * See docs/formats.md.
 */
import type { OperationRecord } from '../../../engine/history/history.ts';
import { countInvariantBreaches } from '../../../engine/measure/invariants.ts';
import type { InvariantName } from '../../../engine/measure/invariants.ts';
import type { Measures } from '../../../engine/measure/measures.ts';
import { countStalenessBoundBreaches } from '../../../engine/measure/read-back.ts';
import { evaluateReading } from '../../../engine/reading/evaluate.ts';
import { partitionSidesOfSimulation } from '../../../engine/reading/replica-view.ts';
import { selectOperations } from '../../../engine/reading/select.ts';
import type { Reading } from '../../../engine/reading/types.ts';
import { countMissingCrdtUpdates } from '../../../engine/money/missing.ts';
import { moneyTotalsOf } from '../../../engine/money/money.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { Intervention, ScenarioFocus, Scenario } from '../../../engine/scenario/types.ts';
import { LESSON_READINGS, parseReadingName } from './reading-names.ts';
import type { ReadingKind } from './reading-names.ts';
import { REPLICA_READINGS, isReplicaReading } from './replica-readings.ts';
import type { RunMoment } from '../../../formats/lesson/scenes.ts';
import type { ReadingValue, LessonReadings } from '../../../formats/lesson/types.ts';
import { countValidProofReplies, proofSetupIn } from './cap-proof.ts';
import type { ProofSetup } from './cap-proof.ts';

/**
 * A snapshot of a simulation, from which a lesson's readings (named measurements) and figures are
 * computed. It covers only the service that the lesson displays.
 */
export interface ObservedRun extends ScenarioFocus {
  readonly simulation: Simulation;
  readonly interventions: readonly Intervention[];
  readonly history: readonly OperationRecord[];
  readonly measures: Measures;
}

function defaultFocusOf({ shown, services, clients }: Scenario): ScenarioFocus {
  const service = Object.keys(services)[0]!;
  const owner = clients.find((client) => client.service === service && client.key !== undefined);
  return shown ?? { service, key: owner?.key ?? Object.keys(services[service]!.initial)[0] ?? '' };
}

/**
 * Captures the simulation's state for evaluating a lesson's readings (named measurements). The
 * result is valid until the simulation advances.
 */
export function observeRun(simulation: Simulation, { run, shown }: RunMoment): ObservedRun {
  const { service, key } = shown ?? defaultFocusOf(simulation.scenario);
  const history = simulation.history.filter((operation) => operation.service === service);
  const measures = simulation.measures({ service, has: () => true });
  return { simulation, service, key, interventions: run.interventions, history, measures };
}

/**
 * Returns the setup for the CAP proof exercise, from the current run (`seen`) or else the previous
 * one (`left`).
 */
export const findProofSetup = (seen: ObservedRun, left: ObservedRun | null): ProofSetup | null =>
  proofSetupIn(seen.simulation) ?? (left && proofSetupIn(left.simulation));

function lastCut({ simulation: { scenario, now }, interventions }: ObservedRun): number {
  const cuts = [...scenario.timeline, ...interventions].filter(
    ({ kind, at }) => kind === 'cut' && at <= now,
  );
  return Math.max(0, ...cuts.map(({ at }) => at));
}

const PAID = { change: 'pay', outcome: 'ok', above: 0 } as const;
const MEDIAN = { measure: 'latency', percentile: 50 } as const;

/**
 * Expands each short name to the full definition of a reading. For example, the name
 * `delhi.answered` is expanded by calling `answered(context, 'delhi')`.
 */
const SHORT_FORMS = {
  lastRead: (_, client) => ({ measure: 'lastRead', client }),
  confirmed: (_, client) => ({ measure: 'amount', client, ...PAID }),
  debited: ({ service, key }, client) => ({ measure: 'debited', service, key, client }),
  waitedMs: (_, client) => ({ measure: 'lastLatency', client, operation: 'write' }),
  value: ({ service, key }, host) => ({ measure: 'displayed', service, key, host }),
  missed: ({ service, key }, host) => ({ measure: 'missedWrites', service, key, host }),
  answered: (seen, site) => ({
    measure: 'availability',
    service: seen.service,
    site,
    from: lastCut(seen),
  }),
  sold: ({ service }, site) => ({ measure: 'amount', service, site, ...PAID }),
  largestSide: ({ service }) => ({ measure: 'largestSide', service }),
  readableReplicas: ({ service, key }) => ({ measure: 'readable', service, key }),
  violations: ({ service }) => ({ measure: 'violatingAnswers', service }),
  stale: ({ service }) => ({ measure: 'staleReads', service }),
  oldestMs: ({ service }) => ({ measure: 'staleness', service }),
  lost: ({ service }) => ({
    op: 'plus',
    of: [
      { measure: 'lostWrites', service },
      { measure: 'lostMerges', service },
    ],
  }),
  lostToClock: ({ service }) => ({ measure: 'lostWrites', service, cause: 'skew' }),
  paid: ({ service }) => ({ measure: 'ok', service, ...PAID }),
  waiting: ({ service }) => ({ measure: 'open', service, manual: true }),
  placesSelling: ({ service }) => ({ measure: 'sites', service, ...PAID }),
  oversold: ({ simulation, service, key }) => {
    const stock = simulation.initialContent(service, key).data ?? 0;
    const sold = { measure: 'amount', service, key, ...PAID } as const;
    return { op: 'max', of: [0, { op: 'minus', of: [sold, stock] }] };
  },
  'write.p50Ms': ({ service }) => ({ ...MEDIAN, service, operation: 'write' }),
  'read.p50Ms': ({ service }) => ({ ...MEDIAN, service, operation: 'read' }),
} satisfies { [Kind in ReadingKind]?: (seen: ObservedRun, id: string) => Reading };

const isShortForm = (kind: ReadingKind): kind is keyof typeof SHORT_FORMS => kind in SHORT_FORMS;

/**
 * Evaluates one reading. Milliseconds are rounded to the nearest whole number, and percentages are
 * rounded down.
 */
function valueOf(kind: keyof typeof SHORT_FORMS, seen: ObservedRun, id = ''): number | null {
  const { value } = evaluateReading(SHORT_FORMS[kind](seen, id), seen.simulation);
  const { unit } = LESSON_READINGS[kind];
  if (value === null) return null;
  if (unit === 'percent') return Math.floor(100 * value + 1e-9);
  return unit === 'ms' ? Math.round(value) : value;
}

function read(
  kind: ReadingKind,
  seen: ObservedRun,
  id: string,
  left: ObservedRun | null,
): ReadingValue {
  const { simulation, measures, history } = seen;
  const isWhole = (): boolean => partitionSidesOfSimulation(simulation).length === 1;
  if (isShortForm(kind)) return valueOf(kind, seen, id);
  if (isReplicaReading(kind)) return REPLICA_READINGS[kind](seen, id);
  switch (kind) {
    case 'outcome':
      return (
        selectOperations(simulation, { client: id, operation: 'write' }).at(-1)?.outcome ?? null
      );
    case 'agree':
      return measures.agree;
    case 'extraWriteMs': {
      const now = valueOf('write.p50Ms', seen);
      const then = left && valueOf('write.p50Ms', left);
      return now === null || then === null ? null : now - then;
    }
    case 'correctPairs': {
      const stakes = findProofSetup(seen, left);
      return stakes && countValidProofReplies(stakes, isWhole());
    }
    // Count the violations of the invariant named `id`. Some invariants, such as convergence, apply
    // only when the replicas are expected to agree. In a lesson, that is whenever the network has
    // no partition (`isWhole()`). There is no grace period, so even a write that is still being
    // replicated counts as a failure to converge.
    case 'broken':
      return countInvariantBreaches(
        id as InvariantName,
        measures,
        isWhole(),
        () => countMissingCrdtUpdates(simulation),
        () => countStalenessBoundBreaches(history),
        () => moneyTotalsOf(simulation)?.made ?? 0,
      );
  }
}

/**
 * Evaluates the named readings on the current run (`seen`). Names that start with `before.` use the
 * previous run (`left`). A reading that cannot be evaluated is null.
 */
export function evaluateLessonReadings(
  names: readonly string[],
  seen: ObservedRun,
  left: ObservedRun | null,
): LessonReadings {
  const readOne = (name: string): ReadingValue => {
    const reading = parseReadingName(name);
    const from = reading?.before ? left : seen;
    if (!reading || !from) return null;
    return read(reading.kind, from, reading.subject, reading.before ? null : left);
  };
  return Object.fromEntries(names.map((name) => [name, readOne(name)]));
}
