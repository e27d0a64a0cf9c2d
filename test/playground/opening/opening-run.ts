import type { Intervention, Mode, Run } from '../../../src/engine/internal.ts';
import type { RunCheckpoint } from '../../../src/worker/shared/messages.ts';
import { ISLAND, pay, runOf } from '../../engine/runs.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { decodeFrame } from '../../../src/worker/shared/frame.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';

export const OPENING_INTERVENTIONS: Intervention[] = [
  pay(1_000_001, 'asha', 100),
  { kind: 'cut', at: 1_500_000, fibres: ISLAND },
  pay(2_000_000, 'asha', 400),
  pay(2_400_000, 'ravi', 300),
  { kind: 'heal', at: 3_000_000, fibres: ISLAND },
];

export function runWith(
  mode: Mode,
  interventions: Intervention[] = OPENING_INTERVENTIONS,
  seed = 5,
): Run {
  return runOf({ mode, interventions, seed });
}

export function checkpointAt(run: Run, playhead = 0): RunCheckpoint {
  return { run, playhead, playedUntil: playhead, branches: [], undone: [] };
}

/** A `RunHost` at the start of `run`. By default its wall clock is frozen. */
export function hostOf(run: Run, wallMs: () => number = () => 0): RunHost {
  return new RunHost(checkpointAt(run), { ...fullEngine, wallMs });
}

export function clockOf(stepMs: number): () => number {
  let now = 0;
  return () => (now += stepMs);
}

export const hashAt = (host: RunHost, time: number): number =>
  decodeFrame(host.frame(time, Infinity).packedFrame).prefixHash;
