/**
 * Parses a sequential history, one operation per line: `A w x 1` writes 1, `B r x 1` reads 1, `B u x 1 2` updates
 * 1 to 2. The initial value is 0.
 */
import type { RecordedEvent, RecordedHistory } from '../../../src/engine/history/recorded.ts';

export function litmus(lines: string): RecordedHistory {
  const events = lines
    .trim()
    .split('\n')
    .flatMap((line): RecordedEvent[] => {
      const [process = '', f, key = '', first, second] = line.trim().split(' ');
      const operand = Number(first);
      const made = Number(second);
      const event = (type: RecordedEvent['type'], name: string, value: unknown): RecordedEvent => {
        return { process, type, f: name, value, key };
      };
      if (f === 'r') return [event('invoke', 'read', null), event('ok', 'read', operand)];
      if (f === 'w') return [event('invoke', 'write', operand), event('ok', 'write', operand)];
      return [event('invoke', 'update', made), event('ok', 'update', [operand, made])];
    });
  return { id: 'litmus', model: 'update-register', init: 0, events };
}
