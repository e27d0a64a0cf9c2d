/** "Find a violation" on six boards, beside a plain search that merges no states. */
import { meetsGoal, searchBoard } from '../../../src/whiteboard/model.ts';
import type { BoardSearchInput } from '../../../src/whiteboard/model.ts';
import { plainSearch } from '../../whiteboard/model/plain-search.ts';
import { PROOFS, VIOLATIONS, searchOf } from '../../whiteboard/model/searches.ts';
import type { Figures } from '../rows.ts';

/** In the order of `VIOLATIONS` and `PROOFS`. */
const NAMES = ['one', 'quorum', 'local', 'deposed', 'repair', 'raft'];
const PLAIN_SECONDS = 10;

const secondsSince = (start: number): number => Math.round((performance.now() - start) / 10) / 100;

function reduced(search: BoardSearchInput, expected: string) {
  const start = performance.now();
  const cpuBefore = process.cpuUsage();
  let bytes = 0;
  let kind = '';
  let states = 0;
  for ({ kind, states } of searchBoard(search)) {
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    bytes = Math.max(bytes, heapUsed + arrayBuffers);
  }
  if (kind !== expected) throw new Error(`the search ended as ${kind}`);
  const { user, system } = process.cpuUsage(cpuBefore);
  return {
    seconds: secondsSince(start),
    cpu: Math.round((user + system) / 1e4) / 100,
    states,
    bytes,
  };
}

/** Deepens step by step, until it finds a violation or its time is up. */
function plain(search: BoardSearchInput) {
  const start = performance.now();
  let states = 0;
  for (let steps = 1; ; steps++) {
    for (const stage of plainSearch(search, steps, true)) {
      states++;
      const seconds = secondsSince(start);
      if (seconds >= PLAIN_SECONDS || meetsGoal(stage, 'violation'))
        return { seconds, states, depth: steps - 1 };
    }
  }
}

export function measure(): Figures {
  const searches = [...Object.values(VIOLATIONS), ...Object.values(PROOFS)].map((make) => make());
  const ours = searches.map((search, at) =>
    reduced(search, at < Object.keys(VIOLATIONS).length ? 'found' : 'none'),
  );
  const largest = reduced(searchOf({ mode: 'tunable', serial: true }), 'unfinished');
  const figures = searches.flatMap((search, at) => {
    const name = NAMES[at]!;
    const own = ours[at]!;
    const other = plain(search);
    return Object.entries({
      Seconds: own.seconds,
      CpuSeconds: own.cpu,
      States: own.states,
      PlainSeconds: other.seconds,
      PlainStates: other.states,
      PlainDepth: other.depth,
    }).map(([unit, value]) => [name + unit, value] as const);
  });
  const searchMB = Math.round(Math.max(largest.bytes, ...ours.map(({ bytes }) => bytes)) / 1e6);
  return { ...Object.fromEntries(figures), searchMB };
}
