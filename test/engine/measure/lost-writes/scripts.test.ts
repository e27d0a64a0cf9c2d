// @everyday
/** Each script in scripts/ is a run whose lost writes were once miscounted. script.ts describes the format. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSimulation } from '../../../../src/library.ts';
import { SCRIPTS, readScript, stateOf } from './script.ts';

test.each(readdirSync(SCRIPTS))('the lost writes are as %s expects', (name) => {
  const { run, expected } = readScript(name);
  const simulation = createSimulation(run);
  const found = expected.map(([at]) => {
    simulation.runUntil(at);
    return [at, stateOf(simulation)];
  });
  expect(expected).not.toEqual([]);
  expect(found).toEqual(expected);
});
