/** Stages stories on a whiteboard as a user does: by choosing among the actions on offer. */
import { readFileSync } from 'node:fs';
import {
  applyAction,
  availableBoardActions,
  boardVerdicts,
  changeBoardSettings,
  deliverAll,
  emptyBoard,
} from '../../../src/whiteboard/model.ts';
import type {
  Board,
  BoardAction,
  BoardResult,
  BoardSettings,
  MessagePurpose,
} from '../../../src/whiteboard/model.ts';

export type Press = (board: Board) => Board;

export const exampleProtocol = (name: string): string =>
  readFileSync(new URL(`../../../src/docs/protocols/${name}.js`, import.meta.url), 'utf8');

function boardIn(result: BoardResult): Board {
  if (!result.ok) throw new Error(result.why);
  return result.board;
}

const fits = (actual: unknown, wanted: unknown): boolean =>
  typeof wanted === 'object' && wanted
    ? Object.entries(wanted).every(([name, value]) =>
        fits((actual as Record<string, unknown> | undefined)?.[name], value),
      )
    : actual === wanted;

/** Presses the first action on offer that has these fields. */
export const press =
  (wanted: { readonly kind: BoardAction['kind']; readonly [field: string]: unknown }): Press =>
  (board) => {
    const action = availableBoardActions(board).actions.find((one) => fits(one, wanted));
    if (!action) throw new Error(`not offered: ${JSON.stringify(wanted)}`);
    return boardIn(applyAction(board, action));
  };

const ask =
  (kind: 'check' | 'change', usualKey: string) =>
  (client: string, replica?: string, key = usualKey): Press =>
    press({ kind: 'request', client, replica, request: { kind, key } });

export const read = ask('check', 'x');
export const write = ask('change', 'x');
export const pay = ask('change', 'wallet');
export const add = ask('change', 'counter');

/** Delivers the newest message of that purpose from one lane to another. */
export const deliver =
  (from: string, to: string, purpose?: MessagePurpose, holdsReply = false): Press =>
  (board) => {
    const { messages } = availableBoardActions(board);
    const found = messages.findLast((message) =>
      fits(message, { from, to, ...(purpose && { purpose }) }),
    );
    if (!found) throw new Error(`no ${purpose} from ${from} to ${to} waits`);
    return boardIn(applyAction(board, { kind: 'deliver', message: found.name, holdsReply }));
  };

export const all: Press = (board) => boardIn(deliverAll(board));
export const cut =
  (...side: string[]): Press =>
  (board) =>
    boardIn(applyAction(board, { kind: 'cut', side }));
export const timeOut = (host: string, timer: string): Press =>
  press({ kind: 'timeout', host, timer });
export const set =
  (changes: Partial<BoardSettings>): Press =>
  (board) =>
    changeBoardSettings(board, changes).board;

export const staged = (presses: readonly Press[], start = emptyBoard()): Board =>
  presses.reduce((board, next) => next(board), start);

/** What each request got: the number that it read, else its outcome, else what it waits for. */
export const answersOf = (board: Board): (string | number | undefined)[] =>
  boardVerdicts(board).requests.map(({ op, read: value, outcome, wait }) =>
    op.f === 'read' && value !== null ? value : (outcome ?? wait),
  );
