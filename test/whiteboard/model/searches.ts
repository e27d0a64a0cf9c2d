/** The searches that the tests and the benchmark share. */
import { emptyBoard, searchBoard } from '../../../src/whiteboard/model.ts';
import type { ClientRequest } from '../../../src/engine/internal.ts';
import type {
  ActionOf,
  BoardSearchInput,
  BoardSearchResult,
  BoardSettings,
} from '../../../src/whiteboard/model.ts';

const asking =
  (request: ClientRequest) =>
  (client: string, replica: string): ActionOf<'request'> => ({
    kind: 'request',
    client,
    replica,
    request,
  });

export const reads = asking({ kind: 'check', key: 'x' });
export const writes = (amount: number) =>
  asking({ kind: 'change', key: 'x', change: { kind: 'set', amount } });
export const pays = asking({ kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 400 } });
export const adds = asking({ kind: 'change', key: 'x', change: { kind: 'add', amount: 1 } });

export const ONE_WRITE_TWO_READS = [
  writes(1)('asha', 'worli'),
  reads('ravi', 'bkc'),
  reads('meera', 'vashi'),
];

export const searchOf = (
  settings: Partial<BoardSettings>,
  requests = ONE_WRITE_TWO_READS,
  more: Partial<BoardSearchInput> = {},
): BoardSearchInput => ({ run: emptyBoard(settings).run, requests, ...more });

export const resultOf = (search: BoardSearchInput) =>
  [...searchBoard(search)].at(-1) as BoardSearchResult;

export const VIOLATIONS = {
  'R = W = 1': () => searchOf({ mode: 'tunable', read: 1, write: 1 }),
  'R = W = 2 without read repair': () => searchOf({ mode: 'tunable' }),
  'Raft with local reads': () => searchOf({ mode: 'cp', reads: 'local' }),
  'a leader that does not confirm its majority, with a timeout': () =>
    searchOf(
      { mode: 'cp', reads: 'leader' },
      [writes(1)('ravi', 'bkc'), reads('asha', 'worli'), reads('meera', 'vashi')],
      { allows: { timeout: true } },
    ),
};

export const PROOFS = {
  'blocking read repair with one writer': () =>
    searchOf({ mode: 'tunable', readRepair: 'blocking' }),
  'Raft with one write and one read': () =>
    searchOf({ mode: 'cp' }, ONE_WRITE_TWO_READS.slice(0, 2)),
};
