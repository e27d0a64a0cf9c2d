import { SECOND } from '../../../../engine/model.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type { DemoAction, SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { PHASE_DURATION } from './phases.ts';
import { COPY_DURATION, MIGRATION_START, walletKeyOf } from './scenario.ts';

export const DEMO_READINGS: Readings = {
  reopened: { measure: 'ok', from: MIGRATION_START + COPY_DURATION, unit: 'count' },
  unfinished: { measure: 'inProgress', unit: 'count' },
  moved: { measure: 'ok', from: MIGRATION_START, unit: 'count' },
};

const pays: DemoAction = {
  kind: 'invoke',
  client: 'asha',
  request: { kind: 'change', key: walletKeyOf('asha'), change: { kind: 'pay', amount: 500 } },
};

const FROM = 2 * SECOND;
/**
 * Returns the `after` field that makes a demo step fire no earlier than `time`. `time` counts from
 * the start of the run, whereas `after` counts from the start of the demo.
 */
const at = (time: number) => ({ after: time - FROM });

const demo = (id: string, steps: DemoStep[]): Demo => ({
  id,
  from: FROM,
  steps,
  endings: [{ caption: `end.${id}` }],
});

/**
 * Builds a demo of one way to copy the data. In these demos, the cable to the new database is cut
 * from 3 s to 13 s.
 */
const copying = (id: string, ...steps: DemoStep[]): Demo => ({
  ...demo(id, [{ caption: `demo.${id}.1` }, ...steps]),
  strategy: id,
  variant: 'cut-and-move',
});

const switching = (id: string, variant: string, ...steps: DemoStep[]): Demo => ({
  ...demo(id, steps),
  chapter: 'phases',
  boards: [],
  variant,
  mechanism: {
    view: 'lanes',
    id: 'phases',
    by: 'time',
    lanes: [
      { id: 'payments', operation: 'write' },
      { id: 'reads', operation: 'read' },
    ],
  },
});

export const STORY: SystemStory = {
  prediction: predictionFor(
    'dual-writes',
    [
      ['lost', 'is', 0],
      ['unanswered', 'is', 0],
    ],
    [['lost', '>=', 1]],
    [
      ['lost', 'is', 0],
      ['unanswered', '>=', 1],
    ],
  ),
  further: { chapters: ['phases'] },
  nextSystem: 'trains',
  boards: ['mumbai', 'hyderabad'],
  chapters: [
    {
      id: 'data',
      columns: [
        mustBeZeroColumn('lost'),
        ideallyZeroColumn('unanswered'),
        { reading: 'slowest', goal: ['slowest', '<=', 70] },
      ],
    },
    { id: 'phases', columns: ['failed-payments', 'failed-reads', 'stale'].map(ideallyZeroColumn) },
  ],
  demos: [
    {
      ...copying(
        'dual-writes',
        { ...at(8 * SECOND), action: pays, caption: 'demo.dual-writes.2' },
        {
          ...at(MIGRATION_START),
          ...captionStepWhen('demo.dual-writes.3', ['lost', '>=', 1], ['unfinished', 'is', 0]),
        },
      ),
      view: { service: 'app', key: walletKeyOf('asha') },
      mechanism: { view: 'log', id: 'dual', hosts: ['mumbai', 'hyderabad'] },
    },
    copying(
      'stop-and-copy',
      { ...at(8 * SECOND), action: pays },
      captionStepWhen('demo.stop-and-copy.2', ['unanswered', '>=', 60]),
      captionStepWhen('demo.stop-and-copy.3', ['reopened', '>=', 60]),
    ),
    {
      ...copying(
        'log-shipping',
        { ...at(8 * SECOND), action: pays, caption: 'demo.log-shipping.2' },
        captionStepWhen('demo.log-shipping.3', ['moved', '>=', 60]),
      ),
      mechanism: { view: 'log', hosts: ['mumbai', 'hyderabad'], catchUp: true },
    },
    switching(
      'slow',
      'at-once-slow',
      { ...at(PHASE_DURATION + ms(600)), caption: 'demo.slow.1' },
      {
        ...at(2 * PHASE_DURATION + 2 * SECOND),
        ...captionStepWhen('demo.slow.2', ['failed-payments', '>=', 10]),
      },
    ),
    switching(
      'reads-first',
      'reads-first-slow',
      { ...at(PHASE_DURATION + ms(300)), caption: 'demo.reads-first.1' },
      captionStepWhen('demo.reads-first.2', ['failed-reads', '>=', 10]),
      { ...at(2 * PHASE_DURATION + 2 * SECOND), caption: 'demo.reads-first.3' },
    ),
  ],
};
