import type { ReadingCondition } from '../../../../engine/reading/conditions.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { predictionFor } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import {
  EDGE_SITE_PARTITION,
  WALLET_LOCATION,
  edgeScenario,
  walletServiceSettings,
  walletPayment,
} from './scenario.ts';

/**
 * Returns a scenario variant without the background wallet clients, so that every number on the
 * page describes the wallet shown on the map.
 */
const phonesOnly = (...settings: NonNullable<SystemVariant['settings']>): SystemVariant => ({
  settings: [
    ...['pay', 'exact', 'bounded'].map((kind) => ({
      path: `clients.${kind}-*.workload.start`,
      value: edgeScenario.duration,
    })),
    ...settings,
  ],
});

export const DEMO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  phones: phonesOnly(),
  'phones-cached': phonesOnly(...walletServiceSettings('raft.maxAge', ms(60_000))),
  'phones-exact': phonesOnly({ path: 'clients.asha.linearizableReads', value: true }),
};

export const DEMO_READINGS: Readings = {
  'read-time': {
    measure: 'latency',
    percentile: 100,
    ...WALLET_LOCATION,
    operation: 'read',
    to: 'partition',
    unit: 'ms',
  },
  'pay-time': {
    measure: 'latency',
    percentile: 100,
    ...WALLET_LOCATION,
    client: 'ravi',
    operation: 'write',
    unit: 'ms',
  },
  overspent: {
    op: 'max',
    of: [0, { op: 'minus', of: [{ measure: 'amount', ...WALLET_LOCATION, outcome: 'ok' }, 600] }],
    unit: 'rupees',
  },
  stale: { measure: 'staleReads', ...WALLET_LOCATION, unit: 'count' },
  refused: { measure: 'unanswered', ...WALLET_LOCATION, unit: 'count' },
};

const START = {
  from: ms(4000),
  view: WALLET_LOCATION,
  mechanism: { view: 'lanes', id: 'phones', manual: true, large: true },
} as const;
const CUT: DemoStep = {
  after: ms(1000),
  action: { kind: 'cut', fibres: EDGE_SITE_PARTITION.fibres },
};
const ASHA_READS: DemoStep = {
  action: { kind: 'invoke', client: 'asha', request: { kind: 'check', key: WALLET_LOCATION.key } },
};

/**
 * Builds a demo in which Asha reads three times: before a partition, 3 s into it and 8 s into it.
 * The second read is within the 5 s staleness bound, and the third is beyond it.
 */
const reads = (id: string, variant: string, soon: string, ...result: ReadingCondition[]): Demo => ({
  id,
  variant,
  ...START,
  steps: [
    { ...ASHA_READS, caption: `demo.${id}.1` },
    CUT,
    { after: ms(2000), action: walletPayment('ravi', 400), caption: 'say.cut' },
    { ...ASHA_READS, after: ms(4000), caption: soon },
    { ...ASHA_READS, after: ms(9000) },
    { when: result, caption: `demo.${id}.4` },
  ],
  endings: [{ caption: `end.${id}` }],
});

const payments = (strategy: string, result: ReadingCondition): Demo => ({
  id: strategy,
  chapter: 'payments',
  strategy,
  variant: 'phones',
  ...START,
  mechanism: { view: 'values', id: 'paying' },
  steps: [
    { ...CUT, caption: `demo.${strategy}.1` },
    { after: ms(3000), action: walletPayment('ravi', 400) },
    // Delay the caption until Mumbai's label on the map also shows the payment.
    { after: ms(3500), caption: `demo.${strategy}.2` },
    { after: ms(7000), action: walletPayment('asha', 300) },
    { when: [result], caption: `demo.${strategy}.3` },
  ],
  endings: [{ caption: `end.${strategy}` }],
});

export const STORY: SystemStory = {
  prediction: predictionFor(
    'cached',
    [
      ['stale', 'is', 0],
      ['refused', 'is', 0],
    ],
    [
      ['stale', '>=', 1],
      ['refused', 'is', 0],
    ],
    [['refused', '>=', 1]],
  ),
  further: { demos: ['edge-off'] },
  nextSystem: 'tiers',
  boards: ['ahmedabad', 'mumbai'],
  omit: ['goa', 'chennai', 'bengaluru'],
  chapters: [
    {
      id: 'reads',
      columns: [{ reading: 'read-time' }, ideallyZeroColumn('stale'), ideallyZeroColumn('refused')],
    },
    {
      id: 'payments',
      columns: [
        { reading: 'pay-time' },
        mustBeZeroColumn('overspent'),
        ideallyZeroColumn('refused'),
      ],
    },
  ],
  demos: [
    reads('cached', 'phones-cached', 'say.stale', ['stale', '>=', 2]),
    reads('exact', 'phones-exact', 'demo.exact.3', ['refused', '>=', 2]),
    reads('edge-off', 'phones', 'say.stale', ['stale', '>=', 1], ['refused', '>=', 1]),
    payments('everywhere', ['overspent', '>=', 1]),
    payments('home', ['refused', '>=', 1]),
  ],
};
