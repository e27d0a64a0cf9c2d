import type { Measures, OperationRecord, Simulation } from '../../engine/index.ts';
import type { Focus } from '../shared/focus.ts';
import type { Group, RunSummary } from '../shared/slice-types.ts';

/** Follows each side's latest write back through the payments made there in this partition, to the balance before them. */
export function paidFromOf(
  simulation: Simulation,
  { service, key, settings, isRegister }: Focus,
  groups: readonly Group[],
  { periods }: Measures,
): Pick<RunSummary, 'paidFrom'> {
  const since = periods.at(-1)?.since;
  if (groups.length < 2 || !isRegister || since === undefined) return {};
  const { operations } = simulation;
  const paidFrom: Record<string, number> = {};
  for (const { name, hosts, statement } of groups) {
    if (statement === 'cannot-decide') continue;
    const isOwn = (one: OperationRecord): boolean =>
      one.op.key === key &&
      one.op.f !== 'read' &&
      one.outcome === 'ok' &&
      one.service === service &&
      one.finishedAt >= since &&
      hosts.includes(settings.hosts[one.replica]!);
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
      paidFrom[name] = write.seen.data ?? 0;
      write = simulation.operation(write.seen.id);
    }
  }
  return { paidFrom };
}
