import type { Mechanism } from '../../../../engine/mechanism/types.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn } from '../../../../engine/systems/controls.ts';
import {
  withLastStepAt,
  captionStepWhen,
  predictionFor,
  predictionBeforeDemo,
} from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { READINGS } from './claims.ts';
import { HOST_PAIRS_FROM_DELHI } from './scenario.ts';

const WITHOUT_POLICY = { strategy: 'quorum' };

export const DEMO_READINGS: Readings = {
  'quorum-answered': { ...READINGS.answered, ...WITHOUT_POLICY },
  'quorum-stale': { ...READINGS.stale, ...WITHOUT_POLICY },
  unanswered: { measure: 'unanswered', unit: 'count' },
  'delhi-unanswered': { measure: 'unanswered', site: 'delhi', from: 'partition', unit: 'count' },
  'unanswered-in-fault': { measure: 'unanswered', from: 'partition', unit: 'count' },
  'mumbai-changes': { measure: 'policyChanges', host: 'mumbai-*', unit: 'count' },
  'mumbai-lately': { ...READINGS.answered, site: 'mumbai', last: ms(500) },
  'delhi-lately': { ...READINGS.answered, site: 'delhi', last: ms(500) },
};

/**
 * Builds a demo that lasts 10 s. All demos are equally long, so that they contain the same requests
 * and can be compared in the results table.
 */
const demo = (id: string, strategy: string, steps: readonly DemoStep[]) => ({
  id,
  strategy,
  steps: withLastStepAt(ms(10_000), steps),
  endings: [{ caption: `end.${id}` }],
});

/** The chart of the busiest machine's load over time. */
export const LOAD_VIEW: Mechanism = { view: 'load', large: true };

const peak = (id: string, strategy: string, ...steps: DemoStep[]): Demo => ({
  ...demo(id, strategy, [{ wait: ms(400), caption: `demo.${id}.1` }, ...steps]),
  variant: 'peak',
  from: 0,
  mechanism: { ...LOAD_VIEW, id },
});

/**
 * Demo steps that drop Delhi's outgoing messages. The caption is delayed until the diagram has some
 * requests to show.
 */
const BLOCK_FROM_DELHI: DemoStep[] = [
  { action: { kind: 'block', pairs: HOST_PAIRS_FROM_DELHI } },
  { wait: ms(300), caption: 'say.one-way' },
];
const oneWay = (id: string, strategy: string, ...steps: DemoStep[]): Demo => ({
  ...demo(id, strategy, [...BLOCK_FROM_DELHI, ...steps]),
  chapter: 'one-way',
  from: ms(1500),
  mechanism: { view: 'lanes', by: 'time', id: 'one-way', from: 'partition' },
});

const PREDICTION = predictionFor(
  'quorum',
  [['stale', '>=', 1]],
  [
    ['stale', 'is', 0],
    ['unanswered', 'is', 0],
  ],
  [
    ['stale', 'is', 0],
    ['unanswered', '>=', 1],
  ],
);

export const STORY: SystemStory = {
  exercise: {
    // Do not offer the consistency level THREE. It brings a server so close to overload that the
    // outcome depends on the random seed.
    options: ['ALL', 'QUORUM', 'TWO', 'ONE'].map((level) => ({
      id: level.toLowerCase(),
      strategy: 'quorum',
      variant: 'peak',
      settings: ['read', 'write'].map((field) => ({
        path: `services.shop.${field}`,
        value: level,
      })),
    })),
    at: ms(10_000),
    goal: ['unanswered', 'is', 0],
    price: 'stale',
    mechanism: LOAD_VIEW,
  },
  prediction: PREDICTION,
  predictions: [
    { ...PREDICTION, demo: 'one' },
    predictionBeforeDemo(
      'peak',
      [
        ['mumbai-changes', '>=', 1],
        ['delhi-changes', '>=', 1],
      ],
      [
        ['mumbai-changes', '>=', 1],
        ['delhi-changes', 'is', 0],
      ],
      [['changes', 'is', 0]],
    ),
  ],
  further: { chapters: ['one-way'] },
  nextSystem: 'monsoon-2023',
  boards: [],
  chapters: [
    { id: 'peak', columns: ['unanswered', 'stale'].map(ideallyZeroColumn) },
    { id: 'one-way', columns: ['unanswered-in-fault', 'stale'].map(ideallyZeroColumn) },
  ],
  demos: [
    peak('quorum', 'quorum', captionStepWhen('demo.quorum.2', ['unanswered', '>=', 100])),
    peak('one', 'one', captionStepWhen('demo.one.2', ['stale', '>=', 1])),
    peak(
      'peak',
      'by-load',
      captionStepWhen('demo.peak.2', ['mumbai-changes', '>=', 3]),
      captionStepWhen('demo.peak.3', ['mumbai-lately', 'is', 1], ['delhi-changes', 'is', 0]),
    ),
    oneWay(
      'blind',
      'by-silence',
      captionStepWhen('demo.blind.2', ['changes', '>=', 6]),
      captionStepWhen('demo.blind.3', ['delhi-unanswered', '>=', 100], ['delhi-changes', 'is', 0]),
    ),
    oneWay(
      'late',
      'by-lateness',
      captionStepWhen('demo.late.2', ['delhi-changes', '>=', 3]),
      captionStepWhen('demo.late.3', ['delhi-lately', 'is', 1], ['stale', '>=', 10]),
    ),
  ],
  endings: [{ if: [['changes', '>=', 1]], caption: 'end.changes' }, { caption: 'end.no-change' }],
};
