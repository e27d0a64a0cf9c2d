import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn } from '../../../../engine/systems/controls.ts';
import { predictionFor } from '../../../../engine/systems/story.ts';
import type { DemoAction, SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import { NORTH_FIBRE_ID, announcerClient, trainsScenario } from './scenario.ts';

const reads = { operation: 'read', unit: 'count' } as const;
const cutOff = { ...reads, minority: true } as const;
const writes = { operation: 'write', minority: true, unit: 'count' } as const;

export const DEMO_READINGS: Readings = {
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

export const DEMO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  // Disable the control room's workload, so that the display boards change only when the demo makes
  // an announcement.
  quiet: {
    timeline: [],
    settings: [{ path: 'clients.control-room.workload.start', value: trainsScenario.duration }],
  },
};

const key = 'expected';
const kabirReads: DemoAction = { kind: 'invoke', client: 'kabir', request: { kind: 'check', key } };
const announceDelay: DemoAction = {
  kind: 'invoke',
  client: announcerClient.id,
  request: { kind: 'change', key, change: { kind: 'set', amount: 15 } },
};

const lateTrain = (id: string, when: NonNullable<DemoStep['when']>): Demo => ({
  id,
  strategy: id,
  variant: 'quiet',
  from: ms(5000),
  view: { service: 'boards', key },
  host: 'borivali',
  steps: [
    { action: { kind: 'cut', fibres: [NORTH_FIBRE_ID] }, caption: `demo.${id}.1` },
    // Wait before announcing the delay, because the southern replicas may first have to elect a
    // leader.
    { wait: ms(2000), action: announceDelay, caption: `demo.${id}.2` },
    // End every demo at the same time, after the 10 s staleness bound has been exceeded.
    { after: ms(16_000), when, action: kabirReads, caption: `demo.${id}.3` },
  ],
  endings: [{ caption: `end.${id}` }],
});

export const STORY: SystemStory = {
  prediction: predictionFor(
    'guess',
    [
      ['stale-reads', 'is', 0],
      ['blank-boards', 'is', 0],
    ],
    [
      ['stale-reads', '>=', 1],
      ['blank-boards', 'is', 0],
    ],
    [['blank-boards', '>=', 1]],
  ),
  nextSystem: 'delivery',
  boards: ['borivali', 'mumbai-central'],
  chapters: [{ id: 'late', columns: ['stale-reads', 'blank-boards'].map(ideallyZeroColumn) }],
  demos: [
    lateTrain('guess', [['minority-stale-reads', '>=', 1]]),
    lateTrain('wait', [['minority-reads-refused', '>=', 1]]),
    lateTrain('say-how-old', [['minority-reads-refused', '>=', 1]]),
  ],
  endings: [
    { if: [['minority-reads', 'is', 0]], caption: 'end.no-reads' },
    { if: [['minority-reads-ok', 'is', 0]], caption: 'end.unavailable' },
    { if: [['minority-reads-refused', 'is', 0]], caption: 'end.available' },
    { caption: 'end.mixed' },
  ],
};
