/**
 * Computes how long replicas may take to converge on a healthy network before eventual consistency
 * counts as violated.
 */
import { SECOND } from '../model.ts';
import { sampleDelay } from '../kernel/delay.ts';
import type { Micros } from '../model.ts';
import { protocolSetup } from '../scenario/protocol-setup.ts';
import { fullEngineParts } from '../simulation/parts.ts';
import { getProtocolRecord } from '../simulation/plain-parts.ts';
import { resolveServiceInMode } from '../scenario/presets.ts';
import type { Mode, Scenario } from '../scenario/types.ts';

/**
 * The number of disk syncs that an election or a repair is assumed to take. Each sync is assumed to
 * be slow: its latency is the disk's `SLOW_SYNC_QUANTILE` quantile.
 */
const SYNCS_TO_SETTLE = 4;
const SLOW_SYNC_QUANTILE = 0.999;

/**
 * Returns the longest time that any service may need to converge. The result is Infinity if a
 * service relies only on read repair.
 */
export function settlingTime(scenario: Scenario, modeOf: (service: string) => Mode): Micros {
  const rounds = Object.entries(scenario.services).map(([id, settings]) => {
    const service = resolveServiceInMode(id, settings, modeOf(id));
    return getProtocolRecord(fullEngineParts, service.protocol).settles(
      protocolSetup(service, scenario),
    );
  });
  // Find the drift of the slowest clock. Timers take longest on that host, so `waits` below is
  // stretched by this drift.
  const slowest = Math.min(0, ...scenario.hosts.map(({ clockDrift = 0 }) => clockDrift));
  const disks = scenario.hosts.map(({ disk }) =>
    disk ? sampleDelay(disk, SLOW_SYNC_QUANTILE) : 0,
  );
  const waits = (Math.max(...rounds) * SECOND) / (SECOND + slowest);
  return scenario.detectionDelay + SYNCS_TO_SETTLE * Math.max(0, ...disks) + waits;
}
