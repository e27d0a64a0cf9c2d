import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { SystemStory } from '../story.ts';
import { CONTROL, NORTH } from './scenario.ts';

const reads = { operation: 'read', unit: 'count' } as const;
const cutOff = { ...reads, minority: true } as const;
const writes = { operation: 'write', minority: true, unit: 'count' } as const;

export const STORY_READINGS: Readings = {
  reads: { measure: 'requests', ...reads },
  'reads-ok': { measure: 'ok', ...reads },
  'minority-reads': { measure: 'requests', ...cutOff },
  'minority-reads-ok': { measure: 'ok', ...cutOff },
  'minority-reads-refused': { measure: 'unanswered', ...cutOff },
  'minority-stale-reads': { measure: 'staleReads', ...cutOff },
  'minority-writes': { measure: 'requests', ...writes },
  'minority-writes-ok': { measure: 'ok', ...writes },
  'partition-time': { measure: 'partitionTime', unit: 'ms' },
};

const kabirReads = {
  kind: 'invoke',
  client: 'kabir',
  act: { kind: 'check', key: 'expected' },
} as const;
const cut = (fibre: string) => step(0, { kind: 'cut', fibres: [fibre] });

/** A wait (ms) after the cut, long enough for a train's arrival time to be updated during the partition. */
const LATER = 7000;
/** Time (ms) to wait after the cut, so that the two northern replicas have detected the partition. */
const NOTICED = 300;

const BOARDS = {
  from: ms(5000),
  view: { service: 'boards', key: 'expected' },
  host: 'borivali',
} as const;

export const STORY: SystemStory = {
  tries: [
    { id: 'wait', ...BOARDS, steps: [cut(NORTH), step(NOTICED, kabirReads, 'try.wait.1')] },
    {
      id: 'guess',
      ...BOARDS,
      steps: [
        step(0, { kind: 'mode', mode: 'ap' }),
        cut(NORTH),
        step(LATER, kabirReads, 'try.guess.1'),
      ],
    },
    {
      id: 'say-how-old',
      ...BOARDS,
      steps: [
        step(0, { kind: 'strategy', name: 'say-how-old' }),
        cut(NORTH),
        step(LATER, kabirReads, 'try.say-how-old.1'),
        // The partition has outlasted the 10 s staleness bound, so both sides refuse reads that might miss a write.
        step(11_500, kabirReads, 'try.say-how-old.2'),
      ],
      endings: [{ say: 'end.bounded' }],
    },
    {
      id: 'control',
      ...BOARDS,
      host: 'dadar',
      steps: [cut(CONTROL), step(LATER, kabirReads, 'try.control.1')],
      endings: [{ if: [['minority-writes-ok', 'is', 0]], say: 'end.control' }],
    },
  ],
  endings: [
    { if: [['minority-reads', 'is', 0]], say: 'end.no-reads' },
    { if: [['minority-reads-ok', 'is', 0]], say: 'end.unavailable' },
    { if: [['minority-reads-refused', 'is', 0]], say: 'end.available' },
    { say: 'end.mixed' },
  ],
};
