import { undoesCredit } from '../datatypes/flow/table.ts';
import { DATA_KINDS } from '../datatypes/index.ts';
import { countInvariantBreaches } from '../measure/invariants.ts';
import type { InvariantName } from '../measure/invariants.ts';
import type { Measures } from '../measure/measures.ts';
import { countStalenessBoundBreaches } from '../measure/read-back.ts';
import type { BalanceAudit } from '../money/audit.ts';
import { convergenceStatusOf } from '../analysis/run-report.ts';
import { countMissingCrdtUpdates } from '../money/missing.ts';
import { isInvariantGuaranteed, hasForcedFailover } from './guarantees.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';

export interface InvariantResult {
  readonly name: InvariantName;
  readonly promised: boolean;
  readonly breaches: number;
}

/** Returns the total overdraft of all registers, using the lowest balance that any client saw in each. */
function registersBelowZero({ history, scenario }: Simulation): number {
  const lowest = new Map<string, number>();
  for (const { service, op, data, seen } of history) {
    const name = `${service}/${op.key}`;
    const value = Math.min(data ?? 0, seen?.data ?? 0);
    if (value >= (lowest.get(name) ?? 0)) continue;
    const {
      name: kind,
      join,
      storedResult: recordedOutcome,
    } = dataKindLookupFor(scenario.services[service]!)(op.key);
    if (!join && !recordedOutcome && kind !== DATA_KINDS.board.name) lowest.set(name, value);
  }
  return [...lowest.values()].reduce((sum, value) => sum - value, 0);
}

/** Evaluates the scenario's invariants. With an `audit`, also checks for lost money and negative bank balances. */
export function evaluateInvariants(
  simulation: Simulation,
  measures: Measures,
  audit: BalanceAudit | null,
): readonly InvariantResult[] {
  const { invariants: listed = [], services } = simulation.scenario;
  const { due } = convergenceStatusOf(simulation, measures, simulation.now);
  // `measures.belowZero` already includes the overdrafts that `audit` found. So use
  // `audit.belowZero` only as a fallback, to avoid counting them twice.
  const belowZero = (measures.belowZero ?? audit?.belowZero ?? 0) + registersBelowZero(simulation);
  const count = (name: InvariantName): number =>
    countInvariantBreaches(
      name,
      { ...measures, belowZero },
      due,
      () => countMissingCrdtUpdates(simulation),
      () => countStalenessBoundBreaches(simulation.history),
      () => audit?.money()?.made ?? 0,
    );
  const own = listed.map((invariant) => ({
    name: invariant.name,
    promised: isInvariantGuaranteed(invariant, simulation),
    breaches: count(invariant.name),
  }));
  if (!audit) return own;
  const hasSaga = Object.values(services).some(({ keys = {} }) =>
    Object.values(keys).some(
      ({ kind, flow = DATA_KINDS[kind].flow }) => flow && undoesCredit(flow),
    ),
  );
  const ofBanks: readonly InvariantResult[] = [
    {
      name: 'money-conserved',
      promised: !hasForcedFailover(simulation),
      breaches: count('money-conserved'),
    },
    { name: 'not-below-zero', promised: !hasSaga, breaches: audit.belowZero },
  ];
  return [...own, ...ofBanks.filter(({ name }) => !own.some((result) => result.name === name))];
}
