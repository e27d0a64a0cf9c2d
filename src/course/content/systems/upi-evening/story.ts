import type { Mechanism } from '../../../../engine/mechanism/types.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn } from '../../../../engine/systems/controls.ts';
import {
  withLastStepAt,
  captionStepWhen,
  predictionFor,
} from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { upiScenario } from '../upi/scenario.ts';
import { MEERA_ACCOUNT_LOCATION, MONEY_SUMMARY_SENTENCES } from '../upi/story.ts';
import { UNAFFECTED_BANK_ACCOUNTS } from './claims.ts';
import { PARTITION_PERIOD } from './scenario.ts';

const timedOut = { operation: 'write', outcome: 'unknown' } as const;
const refused = {
  measure: 'requests',
  operation: 'write',
  outcome: 'failed',
  from: 'partition',
} as const;

export const DEMO_READINGS: Readings = {
  payments: { measure: 'requests', operation: 'write', unit: 'count' },
  'money-lost': { op: 'minus', of: [0, { measure: 'moneyCreated' }], unit: 'rupees' },
  pending: { measure: 'pending', unit: 'count' },
  'reversed-late': {
    measure: 'requests',
    ...timedOut,
    stage: ['returned', 'refused', 'dropped'],
    unit: 'count',
  },
  'news-delay': { measure: 'notificationDelay', unit: 'ms' },
  'last-resolved-at': { measure: 'completionTime', ...timedOut, since: 0, unit: 'ms' },
  'refused-by-overload': {
    op: 'minus',
    of: [refused, { ...refused, reason: 'breaker-open' }],
    unit: 'count',
  },
  'bystanders-refused': {
    ...refused,
    key: UNAFFECTED_BANK_ACCOUNTS,
    payee: UNAFFECTED_BANK_ACCOUNTS,
    unit: 'count',
  },
};

/** The chart of the busiest machine's load over time. */
export const LOAD_VIEW = {
  view: 'load',
  large: true,
  operation: 'write',
  from: PARTITION_PERIOD.from - ms(6000),
  span: ms(36_000),
  ceiling: 2.5,
  lanes: [
    { id: 'others', key: UNAFFECTED_BANK_ACCOUNTS, payee: UNAFFECTED_BANK_ACCOUNTS },
    { id: 'bengaluru' },
  ],
} satisfies Mechanism;

/**
 * Builds a demo of the bank's outage. Every demo ends just before the partition heals, so that all
 * demos contain the same payments and can be compared in the results table.
 */
const outage = (id: string, strategy: string, ...steps: DemoStep[]): Demo => ({
  id,
  strategy,
  from: PARTITION_PERIOD.from,
  view: MEERA_ACCOUNT_LOCATION,
  steps: withLastStepAt(PARTITION_PERIOD.to - PARTITION_PERIOD.from - ms(100), steps),
  endings: [{ caption: `end.${id}` }],
});
/**
 * The demo step that announces the partition. It is delayed by 3 s, until the first payments are
 * visibly stuck.
 */
const CUT_OFF = { after: ms(3000), caption: 'say.cut' };

export const STORY: SystemStory = {
  exercise: {
    // Polling intervals between 2 s and 16 s are not offered, because their outcome depends on the
    // seed.
    options: [500, 1000, 2000, 16_000, 45_000].map((pause) => ({
      id: `every-${pause}`,
      strategy: 'storm',
      settings: ['first', 'pause'].map((field) => ({
        path: `services.switch.checks.${field}`,
        value: ms(pause),
      })),
    })),
    // Check the goal long after the partition heals, because the harm can come late. After the
    // heal, the service that routes payments (`switch`) works through its backlog. It may start to
    // refuse other banks' customers only then.
    at: ms(164_000),
    goal: ['bystanders-refused', 'is', 0],
    price: 'news-delay',
    mechanism: { ...LOAD_VIEW, span: ms(100_000) },
  },
  prediction: predictionFor(
    'storm',
    [['bystanders-refused', 'is', 0]],
    [['bystanders-refused', '>=', 1]],
  ),
  nextSystem: 'irctc',
  boards: [],
  omit: ['delhi-bengaluru', 'mumbai-bengaluru'],
  chapters: [
    {
      id: 'outage',
      columns: ['bystanders-refused', 'pending-now', 'refused-by-breaker'].map(ideallyZeroColumn),
    },
  ],
  demos: [
    outage(
      'storm',
      'storm',
      CUT_OFF,
      captionStepWhen('demo.storm.2', ['pending', '>=', 10]),
      captionStepWhen('demo.storm.3', ['bystanders-refused', '>=', 1]),
    ),
    outage(
      'backoff',
      'growing',
      CUT_OFF,
      captionStepWhen('demo.backoff.2', ['pending', '>=', 10]),
      captionStepWhen('demo.backoff.3', ['pending', '>=', 80], ['refused-by-overload', 'is', 0]),
    ),
    outage(
      'storm-breaker',
      'breaker',
      { action: { kind: 'settings', settings: upiScenario.strategies!['growing']! } },
      CUT_OFF,
      captionStepWhen('demo.storm-breaker.2', ['refused-by-breaker', '>=', 10]),
      captionStepWhen('demo.storm-breaker.3', ['pending', '>=', 25]),
    ),
  ],
  endings: [
    { if: [['timed-out', 'is', 0]], caption: 'end.none-pending', continues: true },
    {
      if: [
        ['timed-out', '>=', 1],
        ['last-resolved-at', 'is', null],
      ],
      caption: 'end.pending',
      continues: true,
    },
    { if: [['last-resolved-at', '>=', 0]], caption: 'end.resolved', continues: true },
    ...MONEY_SUMMARY_SENTENCES,
    { if: [['pending', '>=', 1]], caption: 'end.still-pending' },
  ],
};
