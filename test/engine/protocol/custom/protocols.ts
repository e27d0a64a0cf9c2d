import { readFileSync } from 'node:fs';
import {
  ENGINE_REVISION,
  createSimulation,
  withProtocol,
} from '../../../../src/engine/internal.ts';
import type { Run } from '../../../../src/engine/internal.ts';

export const example = (name: string): string =>
  readFileSync(new URL(`../../../../src/docs/protocols/${name}.js`, import.meta.url), 'utf8');

export const runOf = (source: string, run: Partial<Run> = {}): Run =>
  withProtocol(
    {
      scenario: 'mumbai-island-cut',
      settings: [],
      seed: 1,
      interventions: [],
      engineRevision: ENGINE_REVISION,
      ...run,
    },
    source,
  );

export function simulate(run: Run, seconds: number) {
  const simulation = createSimulation(run);
  simulation.runUntil(seconds * 1_000_000);
  return simulation;
}

/** Replaces a piece of code that must be there. */
export function edited(source: string, from: string, to: string): string {
  if (!source.includes(from)) throw new Error(`the source lacks ${from}`);
  return source.replaceAll(from, to);
}
