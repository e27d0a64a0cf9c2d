import type { ModePreset } from '../record.ts';

/**
 * The two Dynamo modes. In `ap`, read repair runs after the reply, as in Dynamo. In `tunable`, it
 * runs before the reply, as in Cassandra.
 */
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
