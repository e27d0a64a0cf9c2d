/**
 * Error messages for a history that is written in textbook notation. The whiteboard and the history
 * checker both use them.
 */
export interface NotationProblemParams {
  /** The text at the position where the problem was found. */
  readonly found: string;
  readonly limit: number;
}

export const en = {
  place: (p: { line: number; column: number }) => `Line ${p.line}, column ${p.column}`,
  example: 'For example:',
  problems: {
    empty: () => 'There is no operation yet. Give each process a line.',
    'no-process': (p: NotationProblemParams) =>
      `The line needs the name of its process before “${p.found}”.`,
    'not-an-operation': (p: NotationProblemParams) => `“${p.found}” is neither a read nor a write.`,
    'no-value': (p: NotationProblemParams) =>
      `“${p.found}” needs the value that was read or written.`,
    'writes-nil': () => 'NIL stands for the initial value, so it cannot be written.',
    'open-read': () => 'Only a write can stay open. Leave out a read that got no answer.',
    'after-open': () =>
      'This process is still waiting for its open write. Give the operation to another process.',
    overlaps: () =>
      'A process does one thing at a time. Start this operation to the right of its previous one.',
    'other-process': (p: NotationProblemParams) =>
      `The number in “${p.found}” names another process than this line does.`,
    'leading-dashes': () =>
      'Remove these dashes if they only draw time. If they belong to the operation, put a bar before them.',
    'key-case': (p: NotationProblemParams) =>
      `The key in “${p.found}” differs from another only in its capitals. Write both alike.`,
    'not-an-initial-value': (p: NotationProblemParams) =>
      `“${p.found}” does not give a key its initial value.`,
    'too-many-characters': (p: NotationProblemParams) =>
      `A history can have at most ${p.limit} characters.`,
    'too-many-operations': (p: NotationProblemParams) =>
      `A history can have at most ${p.limit} operations.`,
    'too-many-processes': (p: NotationProblemParams) =>
      `A history can have at most ${p.limit} processes.`,
  },
  timed: 'Columns are taken as real time: operations that overlap are concurrent.',
  untimed: 'Columns are ignored: only each process’s own order counts.',
  assumedZero: (p: { keys: string }) =>
    `A 0 is read before anybody writes one, so it is taken as the initial value of ${p.keys}.`,
};

export type TextbookMessages = typeof en;
