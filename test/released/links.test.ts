import { expect, test } from 'vitest';
import { createSimulation } from '../../src/engine/internal.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { released } from './fixture.ts';

/** A link for each built-in scenario, up to its end or two minutes, and for the start of each of its strategies. */
const LINKS: { scenario: string; strategy?: string; link: string; traceHash: string }[] =
  JSON.parse(released('links.json'));

test.each(LINKS.map((link) => [link.scenario, link.strategy ?? 'default', link] as const))(
  'the released link to %s (%s) replays with the trace hash that it had',
  (scenario, _, { link, traceHash }) => {
    const decoded = decodeLink(link);
    if (!decoded.ok) throw new Error(decoded.problem.kind);
    const { run, playhead, prefixHash } = decoded.value;
    expect(run.scenario).toBe(scenario);
    const simulation = createSimulation(run, { measured: false });
    simulation.runUntil(playhead);
    expect([simulation.traceHash(), simulation.prefixHash()]).toEqual([traceHash, prefixHash]);
  },
);
