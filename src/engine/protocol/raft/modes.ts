import type { ModePreset } from '../record.ts';

/** The consistency mode that Raft implements. Raft always uses a majority and ignores the read and write levels. */
export const RAFT_MODES = {
  cp: {
    protocol: 'raft',
    agreesBy: 'log',
    numbers: 'none',
    read: 'QUORUM',
    write: 'QUORUM',
    quorum: 'strict',
    readRepair: 'async',
  },
} as const satisfies Record<string, ModePreset>;
