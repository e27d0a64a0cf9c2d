/**
 * Scenario variants that migrate the database in phases: first the data, then the reads, and then
 * the writes.
 */
import { SECOND } from '../../../../engine/model.ts';
import type { Micros } from '../../../../engine/model.ts';
import type { Intervention, Setting } from '../../../../engine/scenario/types.ts';
import type { Variant } from '../../../../engine/systems/system.ts';
import { NEW, OLD, SERVICE, SLOW_MACHINES, migration, walletOf } from './scenario.ts';

export const PHASE = 5 * SECOND;

/**
 * The clients that only read. A client uses a single host, so reads can move separately from writes
 * only if they have their own clients. Half of the customers therefore read the wallets of the
 * other half.
 */
const READERS = Array.from({ length: 60 }, (_, i) => ({
  id: `customer-${61 + i}`,
  key: walletOf(`${1 + i}`),
}));

const SEPARATE_READS: Setting[] = [
  { path: `services.${SERVICE}.raft.reads`, value: 'local' },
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
  service: SERVICE,
  host: hosts[0]!,
  hosts,
});

/**
 * The scenario's own timeline entries, switched off and moved to the end of the run. They cannot be
 * removed, because the strategies' settings refer to them by id.
 */
const UNUSED_PLANS = migration.timeline.map((entry) => ({
  ...entry,
  at: migration.duration,
  off: true,
}));

const plan = (machines: Setting[], ...steps: Intervention[]): Variant => ({
  settings: [...SEPARATE_READS, ...machines],
  timeline: [...steps, ...UNUSED_PLANS],
});

export const PHASE_VARIANTS = {
  // Migrate by changing the Raft voters, because a leadership transfer to such slow machines would
  // time out.
  'at-once-slow': plan(
    SLOW_MACHINES,
    { kind: 'members', at: PHASE, service: SERVICE, hosts: NEW },
    ...readsTo(NEW, PHASE),
  ),
  'reads-first-slow': plan(SLOW_MACHINES, ...readsTo(NEW, PHASE), ...readsTo(OLD, 2 * PHASE)),
  phases: plan(
    [],
    ...readsTo(NEW, PHASE),
    writesTo(NEW, 2 * PHASE),
    writesTo(OLD, 3 * PHASE),
    ...readsTo(OLD, 4 * PHASE),
  ),
};
