import { expect, test } from 'vitest';
import { saturated } from '../bench/saturated.ts';
import { parseScenario } from '../../src/library.ts';

test('the benchmark scenario of a fully loaded cluster passes validation', () => {
  expect(parseScenario(structuredClone(saturated()))).toMatchObject({ ok: true });
});
