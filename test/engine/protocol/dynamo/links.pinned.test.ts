// @everyday
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSimulation } from '../../../../src/engine/run/create.ts';
import { parseRun } from '../../../../src/engine/scenario/schema.ts';
import { ENGINE_REVISION } from '../../../../src/engine/scenario/types.ts';
import { LINK_DEFAULTS, decodeLink, encodeLink } from '../../../../src/formats/link/link.ts';
import { PARTIAL_WRITE_RUN_FRAGMENT } from '../../../../src/playground/what-if/quorums/pinned.ts';

/** The simulated time (µs) at which the example run `PARTIAL_WRITE_RUN_FRAGMENT` opens, just before its payment. */
const HALF_DONE_WRITE_AT = 980_000;

/** The violation must occur within this many µs of the playback position stored in the share link. */
const SOON = 250_000;

test('the share link that demonstrates a partial write opens its run shortly before the first violation', () => {
  const text = readFileSync(new URL('half-done-write.json', import.meta.url), 'utf8');
  const run = parseRun({ ...JSON.parse(text), engineRevision: ENGINE_REVISION });
  if (!run.ok) throw new Error(`${run.problem.kind} at ${run.problem.path}`);
  expect(run.value.scenario).toMatchObject({ name: 'half-done-write' });
  const simulation = createSimulation(run.value);
  simulation.runUntil(HALF_DONE_WRITE_AT);
  expect(simulation.measures().violations).toEqual([]);
  expect(simulation.history).toEqual([]);
  const link = {
    ...LINK_DEFAULTS,
    run: run.value,
    playhead: HALF_DONE_WRITE_AT,
    prefixHash: simulation.prefixHash(),
  };
  const made = encodeLink(link);
  expect(made).toEqual({ ok: true, value: PARTIAL_WRITE_RUN_FRAGMENT });
  expect(decodeLink(PARTIAL_WRITE_RUN_FRAGMENT)).toEqual({ ok: true, value: link });
  simulation.runUntil(HALF_DONE_WRITE_AT + SOON);
  expect(simulation.measures().violations.map(({ kind }) => kind)).toEqual(['backwards']);
});
