/** The components of the full engine, including all protocols. A Raft-only subset (plain-parts.ts) loads first. */
import { Interception } from '../kernel/interception.ts';
import { Streams } from '../kernel/streams.ts';
import { CrdtConsistencyMeter } from '../measure/crdt-consistency.ts';
import { MissedWrites } from '../measure/missed-writes.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import { MODE_PRESETS } from '../protocol/modes.ts';
import { LeadershipMeter } from '../measure/leadership.ts';
import { InterventionMonitor } from './intervention-monitor.ts';
import { refusedBy } from '../scenario/key-operations.ts';
import { callsOn } from './calls-on.ts';
import { callPathsOf, flowing, flowsOf } from './flows.ts';
import { readStatusAt } from './read-availability.ts';
import { messageFaults } from './message-name.ts';
import { measuresIn } from '../money/missing.ts';
import type { FullEngineParts } from './plain-parts.ts';
import { policies } from './policies.ts';
import { modeSwitch } from './mode-switch.ts';
import { kindsOf } from '../scenario/built-in-kinds.ts';

export const fullEngineParts: FullEngineParts = {
  protocols: PROTOCOLS,
  rules: MODE_PRESETS,
  kindsOf,
  refusedBy,
  missed: (world) => new MissedWrites(world),
  knowledge: (world) => (world.shows ? new CrdtConsistencyMeter(world) : null),
  streams: (core, port) => new Streams(core, port),
  interception: (port, { scenario }) => new Interception(port, scenario?.manualFrom),
  calls: callsOn,
  flows: { flowing, of: flowsOf, calls: callPathsOf },
  messageFaults,
  succession: modeSwitch,
  policies,
  Monitor: InterventionMonitor,
  Leadership: LeadershipMeter,
  partly: { measuresIn, looksAt: readStatusAt },
};
