/**
 * Parses histories drawn in ASCII: one operation per line, time running left to right, upper line first on ties.
 * `]` ends an ok operation, `x` a failed one, `?` one of unknown outcome.
 *
 * [--]    write 1
 * [--]  update 2 → [1, 2]
 */
import type {
  RecordedEvent,
  RecordedHistory,
  RecordedModel,
} from '../../../src/engine/internal.ts';

const OPERATION = /^( *)\[(-*)([\]x?]) *(\w+) ?(.*?)(?: ?→ (.*))?$/;
const TYPES = { ']': 'ok', x: 'fail', '?': 'info' } as const;

export function asciiHistory(
  model: RecordedModel,
  init: unknown,
  drawing: string,
): RecordedHistory {
  const events = drawing
    .split('\n')
    .filter((line) => line.trim() !== '')
    .flatMap((line, process) => {
      const [, before = '', during = '', end, f = '', asked, result] = OPERATION.exec(line)!;
      const value: unknown = JSON.parse(asked || 'null');
      const answered: unknown = result === undefined ? value : JSON.parse(result);
      const at = before.length;
      const event = { process, f, key: null };
      return [
        { at, event: { ...event, type: 'invoke', value } satisfies RecordedEvent },
        {
          at: at + during.length + 1,
          event: {
            ...event,
            type: TYPES[end as keyof typeof TYPES],
            value: answered,
          } satisfies RecordedEvent,
        },
      ];
    })
    .sort((a, b) => a.at - b.at)
    .map(({ event }) => event);
  return { id: 'drawn', model, init, events };
}

export const drawn =
  (model: RecordedModel, init: unknown) =>
  ({ raw }: TemplateStringsArray) =>
    asciiHistory(model, init, raw.join(''));
