/**
 * How long replicas get to converge. Eventual consistency is violated only once the network has been healthy, and
 * the replicas have made no progress, for long enough that every repair mechanism has had its turn.
 */
import { SECOND } from '../model.ts';
import { sampleDelay } from '../kernel/delay.ts';
import type { Micros } from '../model.ts';
import { protocolSetup } from './protocol-setup.ts';
import { fullEngineParts } from './parts.ts';
import { protocolNamed } from './plain-parts.ts';
import { resolveServiceInMode } from './presets.ts';
import type { Mode, Scenario } from './types.ts';

/**
 * Number of sequential fsyncs in one election or repair exchange. Each is assumed to take the `SLOW` quantile of
 * the disk's latency.
 */
const SYNCS = 4;
const SLOW = 0.999;

/** The longest time that any service may need to converge; Infinity if one relies only on read repair. */
export function settlingTime(scenario: Scenario, modeOf: (service: string) => Mode): Micros {
  const rounds = Object.entries(scenario.services).map(([id, settings]) => {
    const service = resolveServiceInMode(id, settings, modeOf(id));
    return protocolNamed(fullEngineParts, service.protocol).settles(
      protocolSetup(service, scenario),
    );
  });
  // Timers take longest on the host with the slowest clock.
  const slowest = Math.min(0, ...scenario.hosts.map(({ clockDrift = 0 }) => clockDrift));
  const disks = scenario.hosts.map(({ disk }) => (disk ? sampleDelay(disk, SLOW) : 0));
  const waits = (Math.max(...rounds) * SECOND) / (SECOND + slowest);
  return scenario.detectionDelay + SYNCS * Math.max(0, ...disks) + waits;
}
