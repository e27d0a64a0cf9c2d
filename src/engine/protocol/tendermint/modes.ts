import type { ModePreset } from '../record.ts';

/**
 * The mode for Tendermint. It always needs more than two thirds of the replicas, and ignores the
 * read and write levels.
 */
export const TENDERMINT_MODES = {
  bft: {
    protocol: 'tendermint',
    agreesBy: 'blocks',
    numbers: 'none',
    read: 'QUORUM',
    write: 'QUORUM',
    quorum: 'strict',
    readRepair: 'off',
  },
} as const satisfies Record<string, ModePreset>;
