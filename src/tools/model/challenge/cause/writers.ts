/** Tracks which step (call of an event handler) last wrote each part of a replica's state. */
import type { CustomState } from '../../../../engine/protocol/custom/types.ts';

/**
 * A nested object or array with at most this many members has each member tracked separately. That
 * is enough for a table with one entry per replica. A larger value is tracked as a whole.
 */
const MEMBERS_MAX = 8;

function partsOf({ memory, disk, list, timers }: CustomState): Map<string, string> {
  const parts = new Map([['list', `${list.length} ${list.at(-1)}`]]);
  const visit = (path: string, value: unknown, depth: number): void => {
    const members = typeof value === 'object' && value ? Object.entries(value) : [];
    const isWhole =
      members.length === 0 || depth > 2 || (depth > 0 && members.length > MEMBERS_MAX);
    if (isWhole) parts.set(path, JSON.stringify(value));
    else for (const [key, member] of members) visit(`${path}.${key}`, member, depth + 1);
  };
  visit('state', JSON.parse(memory), 0);
  visit('disk', JSON.parse(disk), 0);
  return parts.set('timers', [...timers.keys()].sort().join());
}

export class LastWriterTracker {
  private parts = new Map<string, { readonly json: string; readonly step: number }>();
  /**
   * The timers that fired or were cancelled, and have not been set again. Each maps to the id of
   * the step in which that happened.
   */
  private readonly lapsed = new Map<string, number>();
  private timers: string[] = [];

  /**
   * Returns the ids of the steps that wrote the current state: for each part of the state, the last
   * step that wrote it.
   */
  get steps(): number[] {
    const lapsed = [...this.lapsed.values()].slice(-MEMBERS_MAX);
    return [...new Set([...Array.from(this.parts.values(), ({ step }) => step), ...lapsed])];
  }

  observe(step: number, state: CustomState): void {
    const before = this.parts;
    this.parts = new Map(
      Array.from(partsOf(state), ([path, json]) => {
        const known = before.get(path);
        return [path, known?.json === json ? known : { json, step }];
      }),
    );
    for (const name of this.timers) this.lapsed.set(name, step);
    this.timers = [...state.timers.keys()];
    for (const name of this.timers) this.lapsed.delete(name);
  }
}
