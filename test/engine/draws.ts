import { expect } from 'vitest';
import type { Run } from '../../src/library.ts';
import type { RecordedRandomDraw } from '../../src/engine/kernel/random.ts';
import { simulated } from './runs.ts';

/**
 * Simulates a run and returns its random draws and client requests. Asserts that repeating a draw gives the same value.
 */
export function drawsAndRequests(run: Run, until: number) {
  const drawn = new Map<string, number>();
  const recorder = ({ purpose, key, value }: RecordedRandomDraw): void => {
    const name = `${purpose} ${key.join()}`;
    expect(drawn.get(name) ?? value).toBe(value);
    drawn.set(name, value);
  };
  const { history } = simulated(run, until, { recorder });
  const asked = history.map((one) => [one.id, one.op, one.invokedAt, one.deadline, one.place]);
  return { drawn, asked };
}
