import { ignored } from '../search-view.ts';
import type { SearchView } from '../search-view.ts';

/** The user's own state and messages are JSON text, all of which counts. The rest is our bookkeeping. */
export const customView: SearchView = {
  fields: {
    ...ignored('printed', 'warnings', 'answered', 'declared', 'usage', 'work'),
    ...ignored('changed', 'created', 'recordsSinceSnapshot'),
    timers: (timers: ReadonlyMap<string, string>) => [...timers.keys()].sort(),
  },
};

/** `node.random` depends on the clock too. A mention in a comment counts, which costs only speed. */
export const readsClock = (source: string): boolean => /\b(now|random)\b/.test(source);
