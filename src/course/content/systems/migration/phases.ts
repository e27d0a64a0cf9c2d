/**
 * Scenario variants that migrate the database in phases: first the data, then the reads, and then
 * the writes.
 */
import { SECOND } from '../../../../engine/model.ts';
import type { Micros } from '../../../../engine/model.ts';
import type { Intervention, Setting } from '../../../../engine/scenario/types.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  NEW_HOSTS,
  OLD_HOSTS,
  WALLETS_SERVICE,
  SLOW_HOST_SETTINGS,
  migrationScenario,
  walletKeyOf,
} from './scenario.ts';

export const PHASE_DURATION = 5 * SECOND;

/**
 * The clients that only read. They are half of the customers, and they read the wallets of the
 * other half.
 *
 * The migration moves reads to the new database separately from writes. A client sends all its
 * requests to a single host, so the reads need clients of their own.
 */
const READERS = Array.from({ length: 60 }, (_, i) => ({
  id: `customer-${61 + i}`,
  key: walletKeyOf(`${1 + i}`),
}));

const SEPARATE_READS: Setting[] = [
  { path: `services.${WALLETS_SERVICE}.raft.reads`, value: 'local' },
  { path: 'clients.customer-*.workload.readShare', value: 0 },
  ...READERS.flatMap(({ id, key }) => [
    { path: `clients.${id}.workload.readShare`, value: 1 },
    { path: `clients.${id}.workload.keys`, value: [key] },
  ]),
];

const readsTo = (hosts: string[], at: Micros): Intervention[] =>
  READERS.map(({ id }) => ({ kind: 'move', at, client: id, host: hosts[0]! }));
const writesTo = (hosts: string[], at: Micros): Intervention => ({
  kind: 'transfer',
  at,
  service: WALLETS_SERVICE,
  host: hosts[0]!,
  hosts,
});

/**
 * The base scenario's timeline entries, which these variants do not use. They are switched off and
 * moved to the end of the run. They cannot be removed, because the strategies' settings refer to
 * them by id.
 */
const UNUSED_PLANS = migrationScenario.timeline.map((entry) => ({
  ...entry,
  at: migrationScenario.duration,
  off: true,
}));

const plan = (machines: Setting[], ...steps: Intervention[]): SystemVariant => ({
  settings: [...SEPARATE_READS, ...machines],
  timeline: [...steps, ...UNUSED_PLANS],
});

export const PHASED_MIGRATION_VARIANTS = {
  // Migrate by changing the Raft voters, because a leadership transfer to such slow machines would
  // time out.
  'at-once-slow': plan(
    SLOW_HOST_SETTINGS,
    { kind: 'members', at: PHASE_DURATION, service: WALLETS_SERVICE, hosts: NEW_HOSTS },
    ...readsTo(NEW_HOSTS, PHASE_DURATION),
  ),
  'reads-first-slow': plan(
    SLOW_HOST_SETTINGS,
    ...readsTo(NEW_HOSTS, PHASE_DURATION),
    ...readsTo(OLD_HOSTS, 2 * PHASE_DURATION),
  ),
  phases: plan(
    [],
    ...readsTo(NEW_HOSTS, PHASE_DURATION),
    writesTo(NEW_HOSTS, 2 * PHASE_DURATION),
    writesTo(OLD_HOSTS, 3 * PHASE_DURATION),
    ...readsTo(OLD_HOSTS, 4 * PHASE_DURATION),
  ),
};
