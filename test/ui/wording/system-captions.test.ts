import { expect, test } from 'vitest';
import { BUILT_IN_SYSTEMS } from '../../../src/course/content/systems/index.ts';
import type { Intervention } from '../../../src/engine/internal.ts';
import { SECOND, partition, simulated } from '../../engine/runs.ts';
import { tablesOf } from './true-screen/system-cases.ts';
import { shownCaption, stateOf } from './true-screen/system-screen.ts';

const around =
  (place: string, until = 60) =>
  (fibres: readonly { id: string; a: string; b: string }[]): Intervention[] =>
    partition(
      fibres
        .filter(({ a, b }) => (a === place) !== (b === place) && !`${a}${b}`.includes(`${place}-`))
        .map(({ id }) => id),
      4 * SECOND,
      until * SECOND,
    );

test.each([
  [
    'irctc',
    'demo plain',
    around('mumbai'),
    25,
    /^Some requests got no answer\. Network partition\. Mumbai is cut off from every replica\.$/,
  ],
  [
    'upi-evening',
    'demo storm',
    around('bank-bengaluru'),
    40,
    /is cut off\. Some requests were refused or timed out\.$/,
  ],
  [
    'microservices',
    'demo dual-write',
    () => [{ kind: 'crash', at: 4 * SECOND, host: 'orders' }],
    9,
    /^The latest requests got no answer\. orders has crashed\./i,
  ],
  ['merging', 'likes cp', around('delhi', 8), 10, /^The latest requests were all answered/],
] as const)(
  'in the plain scenario of %s (%s), the caption follows from who answers',
  (name, strategy, faults, seconds, expected) => {
    const system = BUILT_IN_SYSTEMS.find(({ scenario }) => scenario.name === name)!;
    const { run: own, view } = tablesOf(system, 1)
      .flatMap(({ strategies }) => strategies)
      .find((one) => one.name === strategy)!;
    const run = { ...own, interventions: faults(system.scenario.fibres) as Intervention[] };
    expect(
      shownCaption(stateOf(simulated(run, seconds * SECOND), view))
        .join(' ')
        .trim(),
    ).toMatch(expected);
  },
);
