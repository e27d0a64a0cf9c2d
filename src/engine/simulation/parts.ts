/** The components of the full engine, including all protocols. A Raft-only subset (plain-parts.ts) loads first. */
import { MessageInterceptor } from '../kernel/interception.ts';
import { TcpStreams } from '../kernel/streams.ts';
import { CrdtConsistencyMeter } from '../measure/crdt-consistency.ts';
import { MissedWriteTracker } from '../measure/missed-writes.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import { MODE_PRESETS } from '../protocol/modes.ts';
import { LeadershipMeter } from '../measure/leadership.ts';
import { InterventionMonitor } from './intervention-monitor.ts';
import { measuringObservers } from './measuring.ts';
import { findUnsupportedTarget } from '../scenario/key-operations.ts';
import { createCallRouter } from './calls-on.ts';
import {
  serviceCallTrackerOf,
  createServiceCallClients,
  createServiceCallQueries,
} from './flows.ts';
import { createReadStatusPredictor } from './read-availability.ts';
import { activeMessageFaultsOf } from './message-name.ts';
import { measuresOfSubset } from '../money/missing.ts';
import type { FullEngineParts } from './plain-parts.ts';
import { policySupport } from './policies.ts';
import { createModeTransition } from './mode-switch.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';

export const fullEngineParts: FullEngineParts = {
  protocols: PROTOCOLS,
  rules: MODE_PRESETS,
  kindsOf: dataKindLookupFor,
  measuring: measuringObservers,
  refusedBy: findUnsupportedTarget,
  missed: (world) => new MissedWriteTracker(world),
  knowledge: (world) => (world.shows ? new CrdtConsistencyMeter(world) : null),
  streams: (core, port) => new TcpStreams(core, port),
  interception: (port, { scenario }) => new MessageInterceptor(port, scenario?.manualFrom),
  calls: createCallRouter,
  flows: {
    flowing: createServiceCallClients,
    of: createServiceCallQueries,
    calls: serviceCallTrackerOf,
  },
  messageFaults: activeMessageFaultsOf,
  succession: createModeTransition,
  policies: policySupport,
  Monitor: InterventionMonitor,
  Leadership: LeadershipMeter,
  partly: { measuresIn: measuresOfSubset, looksAt: createReadStatusPredictor },
};
