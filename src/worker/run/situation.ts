import { amountOf } from '../../engine/index.ts';
import type { Micros, Simulation } from '../../engine/index.ts';
import { expectedBalance, isSerial } from '../../engine/internal.ts';
import type { OutcomeScope } from '../../engine/internal.ts';
import type { Focus } from '../shared/focus.ts';
import type { Situation } from '../shared/situation.ts';
import type { Group } from '../shared/summary-types.ts';
import { ballotsOf, declaredBallotsOf, electionOf } from './election.ts';

/** For each side, the values that its live replicas hold. */
function valuesBySide(
  simulation: Simulation,
  { key }: Focus,
  groups: readonly Group[],
): number[][] {
  const { replicas, scenario } = simulation;
  return groups.map(({ hosts }) =>
    replicas
      .filter(({ up, host }) => up && hosts.includes(scenario.hosts[host]!.id))
      .flatMap(({ slot }) => simulation.held(slot, key)?.data ?? []),
  );
}

/** Sides that share a value count as one, so that a write on its way within a side does not count as divergence. */
function distinctCountOf(sides: readonly number[][]): number {
  return sides.filter(
    (own, index) =>
      own.length > 0 &&
      !sides
        .slice(0, index)
        .flat()
        .some((one) => own.includes(one)),
  ).length;
}

const RECENT: Micros = 4_000_000;

function isContended({ moments, now, operations }: Simulation, { settings }: Focus): boolean {
  if (moments.contendedAt === null || now - moments.contendedAt > RECENT) return false;
  let [timedOut, answered] = [0, 0];
  for (let index = operations.length - 1; index >= 0; index--) {
    const { op, outcome, invokedAt } = operations.at(index)!;
    if (now - invokedAt > RECENT) break;
    if (op.f === 'read' && !isSerial(settings.read)) continue;
    if (outcome === 'unknown') timedOut++;
    else if (outcome === 'ok' || outcome === 'declined') answered++;
  }
  return timedOut > answered;
}

function overspentIn(
  { hands: userOperations, scenario }: Simulation,
  { key }: Focus,
): Situation['overspent'] {
  // A deposit in between would make the sum legitimate.
  if (
    scenario.clients.some(({ workload }) => workload?.blind === true || workload?.change === 'add')
  )
    return undefined;
  const amounts: number[] = [];
  let [sold, available] = [0, 0];
  for (const { op, outcome, seen, invokedAt } of userOperations.toReversed()) {
    if (op.key !== key || op.f === 'read') continue;
    if (op.f !== 'update' || op.change.kind !== 'pay') break;
    if (outcome !== 'ok') continue;
    amounts.unshift(amountOf(op.change));
    sold += amounts[0]!;
    available = Math.max(available, seen?.data ?? Infinity);
    if (sold > available) return { amounts, available, since: invokedAt };
  }
  return undefined;
}

export function situationOf(
  simulation: Simulation,
  focus: Focus,
  groups: readonly Group[],
  part: OutcomeScope['keySubset'],
): Situation {
  const [election, overspent] = [electionOf(simulation), overspentIn(simulation, focus)];
  const declared = declaredBallotsOf(simulation);
  const sides = groups.length > 1 ? valuesBySide(simulation, focus, groups) : null;
  const distinctValueCount = sides && distinctCountOf(sides);
  const hasLoss = simulation.requests.lostWrites.some(({ key }) => key === focus.key);
  const balance =
    (sides || hasLoss) && focus.valueKind === 'rupees'
      ? expectedBalance(simulation, focus, part)
      : null;
  const held = sides?.flat() ?? [];
  // Two sides that have each paid the same amount agree, and are both wrong.
  const isWrong =
    balance &&
    (hasLoss ||
      distinctValueCount! > 1 ||
      (held.length > 0 && held.every((one) => one < balance.least || one > balance.most)));
  return {
    ...(isWrong && { expectedBalance: balance }),
    ...(declared && { isDeclaredRaft: true, ballots: declared }),
    ...(election && { election, ballots: ballotsOf(simulation, election) }),
    ...(distinctValueCount !== null && { distinctValueCount }),
    ...(isContended(simulation, focus) && { isContended: true }),
    ...(overspent && { overspent }),
  };
}
