// @everyday
import { expect, it } from 'vitest';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { backgroundClientCount, trafficLevelOfRun } from '../../../src/app/run/traffic-levels.ts';
import { runOf, simulated, valueOf } from '../../engine/runs.ts';

/** Made by a release whose background clients had only wallets of their own. Each has a cut and a payment. */
const RELEASED = [
  [
    'mumbai',
    'light',
    '1ac8cb1c182f8266',
    '1.A5sQHQ0sfvPLU_SKM6uA5ZahUWws1HCoOpg5QHsgAlCrYnUgEQOy08TE0tjMzMIQqNbCwtDQ0jgWAA',
  ],
  [
    'mumbai',
    'heavy',
    '8af0acfd30c7ab9f',
    '1.A5oAJKKBxW9-eYpecWYVsNwCRiWoyIIIJSUCQwOYOkAWA0FsLNRaqAkwG4AugAhAHRGrA4kykGuMjI0NDYwszI1NYgE',
  ],
  [
    'india',
    'light',
    'f1936257d64cea69',
    '1.izYCEdHA4je_PEWvOLMKWG4ZGsXGQg2HqgNZYgTUBw12qEWxOpBoAdloYmBqZGlmYWBkEgsA',
  ],
  [
    'india',
    'heavy',
    'abe3a7a6b2ecd126',
    '1.iwZJR0cDi9_88hS94swqYLkFjEpQkQURSkoEhgYwdYAsBoLYWKi1UBNA1hsBTYRGCNQJsTqQCAO5xcjCwtjCyNjUyFzH0MjA0szEJBYA',
  ],
] as const;

it.each(RELEASED)(
  'a released link to %s keeps its %s traffic and its trace hash',
  (scenario, level, hash, link) => {
    const { run, playhead, prefixHash } = valueOf(decodeLink(link));
    const simulation = simulated(run, playhead);
    expect([run.scenario, trafficLevelOfRun(run, backgroundClientCount(run)!)]).toEqual([
      scenario,
      level,
    ]);
    expect([simulation.traceHash(), simulation.prefixHash()]).toEqual([hash, prefixHash]);
  },
);

it('a link that names a level of traffic always gives the same run', () => {
  const hashes = RELEASED.map(([scenario, value]) => {
    const run = runOf({ scenario, settings: [{ path: 'traffic', value }] });
    const playhead = value === 'light' ? 7_000_000 : 2_000_000;
    const link = valueOf(decodeLink(valueOf(encodeLink({ run, playhead }))));
    return simulated(link.run, playhead).traceHash();
  });
  expect(hashes).toMatchInlineSnapshot(`
    [
      "20eec1f20d7f8d50",
      "76ae764720216b3e",
      "7dcbea121b16ecb5",
      "1ec6276169b337d8",
    ]
  `);
});
