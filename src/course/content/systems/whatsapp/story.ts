import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { predictionFor } from '../../../../engine/systems/story.ts';
import type { DemoAction, SystemStory, Demo } from '../../../../engine/systems/story.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  ASHA_POSTS_LOCATION,
  ALL_CABLES_CUT,
  WITHDRAW_ROUTES_SETTINGS,
  whatsappScenario,
} from './scenario.ts';

export const DEMO_READINGS: Readings = {
  'friend-missing': { measure: 'staleReads', client: 'ravi', unit: 'count' },
  'asha-slowest': { measure: 'latency', percentile: 100, client: 'asha', unit: 'ms' },
};

/**
 * Settings that disable the background clients, so that the page's counts cover only the requests
 * of Asha and Ravi.
 */
const QUIET = ['author', 'friends'].map((role) => ({
  path: `clients.${role}-*.workload.start`,
  value: whatsappScenario.duration,
}));

export const DEMO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  quiet: { settings: QUIET },
  'quiet-withdrawn': { settings: [...QUIET, ...WITHDRAW_ROUTES_SETTINGS] },
};

/**
 * The time at which the demos start. They must start this early to end before 20 s, when the first
 * replication batch is sent to distant regions.
 */
const from = ms(3000);
const wait = ms(1500);
const { key } = ASHA_POSTS_LOCATION;
const posts: DemoAction = {
  kind: 'invoke',
  client: 'asha',
  request: { kind: 'change', key, change: { kind: 'add', amount: 1 } },
};
const reads = (client: string): DemoAction => ({
  kind: 'invoke',
  client,
  request: { kind: 'check', key },
});
const travels: DemoAction = { kind: 'move', client: 'asha', host: 'kolkata' };

const journey = (id: string, strategy: string): Demo => ({
  id,
  strategy,
  variant: 'quiet',
  from,
  steps: [
    { action: posts, caption: `demo.${id}.1` },
    { wait, action: travels },
    { wait, action: reads('asha'), caption: `demo.${id}.2` },
    { wait, action: reads('ravi'), caption: `demo.${id}.3` },
  ],
  endings: [{ caption: `end.${id}` }],
});

const outage = (id: string, variant: string): Demo => ({
  id,
  chapter: 'outage',
  strategy: 'session',
  variant,
  from,
  mechanism: { view: 'lanes', id, manual: true, large: true },
  steps: [
    { action: { kind: 'cut', fibres: ALL_CABLES_CUT.fibres }, caption: `demo.${id}.1` },
    { wait: ms(2500), action: posts },
    { wait, action: reads('ravi'), caption: `demo.${id}.2` },
    { wait, action: travels },
    { wait, action: reads('asha'), caption: `demo.${id}.3` },
  ],
  endings: [{ caption: `end.${id}` }],
});

export const STORY: SystemStory = {
  prediction: predictionFor(
    'vanishes',
    [
      ['missing', 'is', 0],
      ['friend-missing', 'is', 0],
    ],
    [
      ['missing', 'is', 0],
      ['friend-missing', '>=', 1],
    ],
    [
      ['missing', '>=', 1],
      ['friend-missing', '>=', 1],
    ],
  ),
  further: { chapters: ['outage'] },
  nextSystem: 'edge',
  boards: ['mumbai', 'kolkata', 'guwahati'],
  chapters: [
    {
      id: 'journey',
      columns: [
        mustBeZeroColumn('missing'),
        ideallyZeroColumn('friend-missing'),
        { reading: 'asha-slowest', goal: ['asha-slowest', '<=', 10] },
      ],
    },
    {
      id: 'outage',
      columns: [ideallyZeroColumn('unanswered'), ideallyZeroColumn('friend-missing')],
    },
  ],
  demos: [
    journey('vanishes', 'eventual'),
    journey('session', 'session'),
    { ...journey('majority', 'majority'), mechanism: { view: 'log', key } },
    outage('october', 'quiet-withdrawn'),
    outage('routes-stay', 'quiet'),
  ],
  endings: [
    { if: [['withdrawn', '>=', 1]], caption: 'end.withdrawn' },
    { if: [['missing', '>=', 1]], caption: 'end.missing' },
    { if: [['own-refused', '>=', 1]], caption: 'end.refused' },
    { if: [['asha-latency', '>=', 0]], caption: 'end.seen' },
    { caption: 'end.none-missing' },
  ],
};
