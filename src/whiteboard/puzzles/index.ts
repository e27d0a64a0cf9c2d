/**
 * The whiteboard's puzzles, easiest first. Their ids appear in URLs and in saved progress, so they
 * must not change.
 */
import type { ClientRequest } from '../../engine/scenario/types.ts';
import type { Puzzle } from '../model/puzzle.ts';
import { PAYMENT_REQUEST, newReadRequest, newWriteRequest } from './requests.ts';

const by = (client: string, request: ClientRequest, replica?: string) =>
  ({ kind: 'request', client, request, ...(replica && { replica }) }) as const;

export const PUZZLES = {
  'stale-read': {
    settings: { mode: 'ap', clients: 2 },
    requests: [by('asha', newWriteRequest(), 'worli'), by('ravi', newReadRequest(), 'vashi')],
    goal: 'stale-read',
    par: 2,
  },
  'new-then-old': {
    settings: { mode: 'primary', clients: 2 },
    requests: [
      by('asha', newWriteRequest(), 'worli'),
      by('ravi', newReadRequest(), 'bkc'),
      by('ravi', newReadRequest(), 'vashi'),
    ],
    goal: 'monotonic-reads',
    par: 4,
  },
  'spend-twice': {
    settings: { mode: 'tunable', clients: 2 },
    requests: [by('asha', PAYMENT_REQUEST), by('ravi', PAYMENT_REQUEST)],
    goal: 'lost-update',
    par: 10,
  },
  'quorum-read': {
    settings: { mode: 'tunable' },
    requests: [
      by('asha', newWriteRequest()),
      by('ravi', newReadRequest()),
      by('meera', newReadRequest()),
    ],
    goal: 'stale-read',
    par: 8,
  },
  'raft-read': {
    settings: { mode: 'cp', clients: 2 },
    requests: [by('asha', newWriteRequest(), 'worli'), by('ravi', newReadRequest(), 'vashi')],
    goal: 'stale-read',
    par: null,
  },
  'lost-write': {
    settings: { mode: 'primary', clients: 1 },
    requests: [by('asha', newWriteRequest(), 'worli')],
    allows: { crash: true },
    goal: 'lost-write',
    par: 3,
  },
} as const satisfies Readonly<Record<string, Puzzle>>;

export type PuzzleId = keyof typeof PUZZLES;

export const PUZZLE_IDS = Object.keys(PUZZLES) as readonly PuzzleId[];

export const parsePuzzleId = (text: string | null): PuzzleId | undefined =>
  PUZZLE_IDS.find((id) => id === text);
