/** The feed and the picture of messages are about what is looked at, and about the network. */
import { expect, test } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import type { Scenario } from '../../src/engine/index.ts';
import { MERGING } from '../../src/engine/systems/merging/index.ts';
import { SYSTEMS } from '../../src/engine/systems/deprecated.ts';
import { peopleOf } from '../../src/store/jobs/weaving.ts';
import { linesOf } from '../../src/ui/panels/space-time/lines.ts';
import { inSight } from '../../src/ui/told/in-sight.ts';
import { slotsOf } from '../../src/ui/told/slots.ts';
import { Weaver } from '../../src/worker/weave/weaver.ts';
import { runOf } from '../engine/runs.ts';

const TRAINS = SYSTEMS.find(({ scenario }) => scenario.name === 'trains')!;
const SECOND = 1_000_000;
const { scenario } = MERGING;
const lookingAt = (service: string, key: string): Scenario => ({
  ...scenario,
  shown: { service, key },
});

test('what happened: to these copies and keys, and to the cables', () => {
  const simulation = createSimulation(runOf({ scenario }));
  simulation.runUntil(10.5 * SECOND);
  const told = (shown: Scenario) => simulation.chronicle.flatMap(inSight(shown));
  for (const [service, key] of [
    ['likes', 'likes'],
    ['shared', 'page'],
  ] as const) {
    const shown = lookingAt(service, key);
    const lines = told(shown);
    const own = slotsOf(shown, service);
    const keys = new Set(lines.flatMap(({ operations }) => operations.map(({ op }) => op.key)));
    expect([...keys]).toEqual([key]);
    expect(lines.every(({ slot }) => slot < 0 || own.includes(slot))).toBe(true);
    expect(lines.some(({ happening }) => happening.kind === 'cut')).toBe(true);
    expect(lines.length).toBeLessThan(simulation.chronicle.length);
  }
});

test('one service may keep two things: who looks at the time is not told of a platform', () => {
  const run = runOf(TRAINS.runs['cut-ap']!);
  const simulation = createSimulation(run);
  simulation.runUntil(29 * SECOND);
  const keysTold = (key: string): readonly string[] =>
    simulation.chronicle
      .flatMap(inSight({ ...simulation.scenario, shown: { service: 'boards', key } }))
      .flatMap(({ operations }) => operations.map(({ op }) => op.key));
  expect(new Set(keysTold('expected'))).toEqual(new Set(['expected']));
  expect(new Set(keysTold('platform'))).toEqual(new Set(['platform']));
});

test('who told whom: the copies of that service, and those who ask it', () => {
  const shown = lookingAt('seats', 'seats');
  const people = peopleOf(shown);
  expect(people.map((client) => shown.clients[client]!.service)).toEqual([
    'seats',
    'seats',
    'seats',
  ]);
  const own = slotsOf(shown, 'seats');
  const { lines } = linesOf(shown, [], people, { from: 0, to: SECOND });
  expect(lines.flatMap(({ end, kind }) => (kind === 'copy' ? [end] : []))).toEqual(own);
  const weaver = new Weaver(runOf({ scenario }), { createSimulation, wallMs: () => 0 });
  const sight = {
    until: 13 * SECOND,
    span: SECOND,
    people,
    line: null,
    operation: 0,
    folded: false,
    kinds: ['copy', 'repair', 'beat'] as const,
    chosen: null,
    shown: shown.shown!,
  };
  while (weaver.approach(sight, 1) < sight.until);
  const { messages, notes } = weaver.look(sight);
  expect(messages.length).toBeGreaterThan(50);
  expect(messages.every(({ from, to }) => own.includes(from) && own.includes(to))).toBe(true);
  expect(notes.every(({ slot }) => own.includes(slot))).toBe(true);
});
