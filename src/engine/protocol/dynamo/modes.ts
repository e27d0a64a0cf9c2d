import type { ModePreset } from '../record.ts';

/** Read repair runs after the reply in mode `ap` (like Dynamo) and before it in `tunable` (like Cassandra). */
export const DYNAMO_MODES = {
  ap: {
    protocol: 'dynamo',
    agreesBy: 'versions',
    numbers: 'fixed',
    read: 'ONE',
    write: 'ONE',
    quorum: 'sloppy',
    readRepair: 'async',
  },
  tunable: {
    protocol: 'dynamo',
    agreesBy: 'versions',
    numbers: 'chosen',
    read: 'QUORUM',
    write: 'QUORUM',
    quorum: 'strict',
    readRepair: 'blocking',
  },
} as const satisfies Record<string, ModePreset>;
