import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import { READINGS } from './claims.ts';
import {
  BYZANTINE_HOST_SETTING,
  DELHI_FIBRE_IDS,
  PLAIN_MAJORITY_BUG_SETTING,
  BLOCK_DELHI_BENGALURU,
  confirmationDepthSetting,
  walletPayment,
} from './scenario.ts';

const DURATION = ms(180_000);

/**
 * Returns a scenario variant without background clients and without the scheduled partition. Mining
 * takes a random time, so each demo cuts and repairs the cables itself.
 */
const phonesOnly = (...settings: NonNullable<SystemVariant['settings']>): SystemVariant => ({
  timeline: [],
  settings: [
    { path: 'duration', value: DURATION },
    { path: 'clients.crowd-*.workload.start', value: DURATION },
    { path: 'clients.crowd-*.workload.end', value: DURATION + 1 },
    ...settings,
  ],
});

export const DEMO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  phones: phonesOnly(),
  // Make a replica in Bengaluru the leader, so that Divya's payment there does not have to wait for
  // an election.
  'phones-raft': phonesOnly({
    path: 'services.main.raft.start.bengaluru-1.elapsed',
    value: ms(800),
  }),
  'phones-deeper': phonesOnly(confirmationDepthSetting(12)),
  'phones-byzantine': phonesOnly(BYZANTINE_HOST_SETTING),
  'phones-majority': phonesOnly(BYZANTINE_HOST_SETTING, PLAIN_MAJORITY_BUG_SETTING),
};

export const DEMO_READINGS: Readings = {
  'chain-undone': { ...READINGS.undone, strategy: 'chain' },
  'chain-double-spends': { ...READINGS['double-spends'], strategy: 'chain' },
  'phones-paid': { measure: 'amount', manual: true, outcome: 'ok', unit: 'rupees' },
  'confirmed-after': { measure: 'latency', percentile: 100, operation: 'write', unit: 'ms' },
  waiting: { measure: 'open', unit: 'count' },
  unserved: { op: 'plus', of: [{ measure: 'open' }, { measure: 'unanswered' }], unit: 'count' },
};

/**
 * Returns a function that builds demos. Each demo first applies `fault`. Then the clients Kabir and
 * Divya together pay ₹700 from a shared wallet that holds ₹500.
 */
const bothPay =
  (fault: NonNullable<DemoStep['action']>, chapter: string) =>
  (id: string, strategy: string, variant: string, ...steps: DemoStep[]): Demo => ({
    id,
    chapter,
    strategy,
    variant,
    from: ms(4000),
    ...(chapter === 'liar' && {
      mechanism: { view: 'log', id: 'liar' },
      omit: ['delhi-bengaluru'],
      boards: ['delhi', 'bengaluru'],
    }),
    ...(strategy === 'bank' && {
      mechanism: { view: 'values', id: 'bank' },
    }),
    steps: [
      { action: fault },
      // In the chapter about cable cuts, delay the caption. Right after the cut, no block has been
      // created yet, so the diagram would have nothing to show.
      { wait: chapter === 'cut' ? ms(2900) : 0, caption: `demo.${id}.1` },
      { wait: ms(100), action: walletPayment('kabir', 400) },
      { wait: 0, action: walletPayment('divya', 300) },
      ...steps,
    ],
    endings: [{ caption: `end.${id}` }],
  });
const cutOff = bothPay({ kind: 'cut', fibres: DELHI_FIBRE_IDS }, 'cut');
const withLiar = bothPay(BLOCK_DELHI_BENGALURU, 'liar');

const SENT: DemoStep = { wait: ms(1), caption: 'say.both-pay' };
const bothPaid = (caption: string): DemoStep =>
  captionStepWhen(caption, ['phones-paid', '>=', 700]);
const bothWait = (caption: string): DemoStep => ({
  wait: ms(20_000),
  ...captionStepWhen(caption, ['waiting', '>=', 2]),
});
const FORK_DISCARDED: DemoStep[] = [
  { wait: ms(1000), action: { kind: 'repair' } },
  captionStepWhen('say.discarded', ['undone', '>=', 1]),
];

export const STORY: SystemStory = {
  exercise: {
    options: [1, 2, 12, 24].map((depth) => ({
      id: `deep-${depth}`,
      strategy: 'chain',
      variant: 'phones',
      settings: [confirmationDepthSetting(depth)],
    })),
    timeline: [
      { kind: 'cut', at: ms(4000), fibres: DELHI_FIBRE_IDS },
      { ...walletPayment('kabir', 400), at: ms(4100) },
      { ...walletPayment('divya', 300), at: ms(4100) },
      { kind: 'heal', at: ms(34_000), fibres: DELHI_FIBRE_IDS },
    ],
    at: ms(40_000),
    goal: ['undone', 'is', 0],
    price: 'confirmed-after',
    mechanism: { view: 'log' },
  },
  prediction: predictionFor(
    'chain',
    [
      ['undone', 'is', 0],
      ['unserved', 'is', 0],
    ],
    [
      ['undone', 'is', 0],
      ['unserved', '>=', 1],
    ],
    [['undone', '>=', 1]],
  ),
  further: { chapters: ['liar'], demos: ['deeper'] },
  nextSystem: 'merging',
  chapters: [
    {
      id: 'cut',
      columns: [
        mustBeZeroColumn('undone'),
        ideallyZeroColumn('unserved'),
        { reading: 'confirmed-after' },
      ],
    },
    {
      id: 'liar',
      columns: [
        { reading: 'phones-paid' },
        mustBeZeroColumn('double-spends'),
        ideallyZeroColumn('unserved'),
      ],
    },
  ],
  demos: [
    cutOff('chain', 'chain', 'phones', bothPaid('demo.chain.2'), ...FORK_DISCARDED),
    cutOff('deeper', 'chain', 'phones-deeper', bothPaid('demo.deeper.2'), ...FORK_DISCARDED),
    cutOff('votes', 'votes', 'phones', bothWait('demo.votes.3')),
    cutOff('bank', 'bank', 'phones-raft', SENT, {
      wait: ms(1000),
      ...captionStepWhen('demo.bank.3', ['south-paid', '>=', 1], ['waiting', 'is', 0]),
    }),
    withLiar('majority', 'votes', 'phones-majority', bothPaid('demo.majority.3')),
    withLiar('byzantine', 'votes', 'phones-byzantine', bothWait('demo.byzantine.3')),
  ],
};
