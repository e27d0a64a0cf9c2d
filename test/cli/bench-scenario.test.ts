import { expect, test } from 'vitest';
import { freshRun, runToEnd, saturated } from '../bench/saturated.ts';
import { runUnwatched } from '../bench/unwatched.ts';
import { parseScenario } from '../../src/library.ts';
import { Trace } from '../../src/engine/kernel/trace.ts';

test('the benchmark scenario of a fully loaded cluster passes validation', () => {
  expect(parseScenario(structuredClone(saturated()))).toMatchObject({ ok: true });
});

test('turning off history and trace recording does not change a run’s messages and events', () => {
  const run = freshRun(saturated(), 'cp');
  const [watched, unwatched] = [runToEnd(run), runUnwatched(run)];
  expect(unwatched.messages).toEqual(watched.messages);
  expect(unwatched.events).toBe(watched.events);
  expect(unwatched.history).toHaveLength(0);
  // The run without recording (`unwatched`) traced nothing, so its hash is that of an empty trace.
  expect(unwatched.traceHash()).toBe(new Trace().hash());
});
