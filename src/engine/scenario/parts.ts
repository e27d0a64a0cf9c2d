/** All that the engine has; see plain-parts.ts. */
import { KINDS } from '../data/index.ts';
import { Interception } from '../kernel/interception.ts';
import { Streams } from '../kernel/streams.ts';
import { Knowledge } from '../measure/knowledge.ts';
import { Missed } from '../measure/missed.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import { RULES } from '../protocol/modes.ts';
import { refusedBy } from './acts.ts';
import { callsOn } from './calls-on.ts';
import { flowing, flowsOf } from './flows.ts';
import { kindsAmong } from './kinds.ts';
import { looksAt } from './look.ts';
import { messageFaults } from './message-name.ts';
import { measuresIn } from './missing.ts';
import type { WholeParts } from './plain-parts.ts';
import { succession } from './succession.ts';

export const wholeParts: WholeParts = {
  protocols: PROTOCOLS,
  rules: RULES,
  kindsOf: kindsAmong(KINDS),
  refusedBy,
  missed: (world) => new Missed(world),
  knowledge: (world) => (world.shows ? new Knowledge(world) : null),
  streams: (core, port) => new Streams(core, port),
  interception: (port) => new Interception(port),
  calls: callsOn,
  flows: { flowing, of: flowsOf },
  messageFaults,
  succession,
  partly: { measuresIn, looksAt },
};
