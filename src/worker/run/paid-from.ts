import type { Measures, OperationRecord, Simulation } from '../../engine/internal.ts';
import type { DisplayedData } from '../shared/focus.ts';
import type { PartitionSide, RunSummary } from '../shared/summary-types.ts';

/**
 * Returns the starting balance of each side of the current partition, meaning the balance that the
 * side's first payment read. That payment is found by walking back from the side's latest write.
 */
export function startBalancesOf(
  simulation: Simulation,
  { service, key, settings, isRegister }: DisplayedData,
  groups: readonly PartitionSide[],
  { periods }: Measures,
): Pick<RunSummary, 'startBalanceBySide'> {
  const since = periods.at(-1)?.since;
  if (groups.length < 2 || !isRegister || since === undefined) return {};
  const { operations } = simulation;
  const startBalanceBySide: Record<string, number> = {};
  for (const { name, hosts, ability } of groups) {
    if (ability === 'cannot-decide') continue;
    const isOwn = (operation: OperationRecord): boolean =>
      operation.op.key === key &&
      operation.op.f !== 'read' &&
      operation.outcome === 'ok' &&
      operation.service === service &&
      operation.finishedAt >= since &&
      hosts.includes(settings.hosts[operation.replica]!);
    let write: OperationRecord | undefined;
    for (let i = operations.length - 1; i >= 0; i--) {
      write = operations.at(i)!;
      if (isOwn(write) || write.invokedAt < since) break;
    }
    while (
      write?.seen &&
      isOwn(write) &&
      write.op.f === 'update' &&
      write.op.change.kind === 'pay'
    ) {
      startBalanceBySide[name] = write.seen.data ?? 0;
      write = simulation.operation(write.seen.id);
    }
  }
  return { startBalanceBySide };
}
