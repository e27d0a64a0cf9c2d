/** Exports of earlier releases, kept only for external programs. */
import type { Change } from '../model.ts';
import { isFaultFree } from '../analysis/run-report.ts';
import { unfinishedScenario } from '../scenario/schema.ts';
import type { Scenario } from '../scenario/types.ts';

/**
 * A wallet's balance after a change, or null if the payment must be declined.
 * @deprecated Handles only wallets. Each data type in `datatypes/` applies its own changes.
 */
export function decide(
  change: Extract<Change, { kind: 'pay' | 'add' }>,
  seen: number | null,
): number | null {
  const balance = seen ?? 0;
  if (change.kind === 'add') return balance + change.amount;
  return balance < change.amount ? null : balance - change.amount;
}

/**
 * True if the data is a scenario whose errors, if any, can be fixed by changing field values.
 * @deprecated Use `unfinishedScenario`, which also converts times with units and fills in defaults.
 */
export const isUnfinishedScenario = (data: unknown): data is Scenario =>
  unfinishedScenario(data) !== null;

/**
 * True if nothing is cut, blocked, held, paused or down.
 * @deprecated Ignores slow disks and lossy links. `convergenceStatusOf` says when replicas must agree.
 */
export function isWhole(state: Parameters<typeof isFaultFree>[0]): boolean {
  return isFaultFree(state);
}

/**
 * The hosts of a service that may store data: all except those that only coordinate requests. @deprecated Use
 * `quorumAnalysisOf`, which knows the replicas of each key.
 */
export function storingHosts({ services, clients }: Scenario, id: string): readonly string[] {
  const { hosts, dynamo } = services[id]!;
  if (dynamo?.coordinator !== 'outside') return hosts;
  const asked = new Set(clients.flatMap(({ service, host }) => (service === id ? [host] : [])));
  return hosts.filter((host) => !asked.has(host));
}
