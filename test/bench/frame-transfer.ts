/**
 * Benchmark P8: compares a transferred buffer with a structured clone for sending frames from the worker to the page.
 * Sends three frames at a time, as the side-by-side view does.
 */
import { MODES, createSimulation } from '../../src/engine/internal.ts';
import type { Mode } from '../../src/engine/internal.ts';
import { decodeFrame, encodeFrame } from '../../src/worker/shared/frame.ts';
import type { Frame } from '../../src/worker/shared/frame.ts';
import { takePicture } from '../../src/worker/run/picture.ts';
import { interleaved, measuredRow } from './rows.ts';
import type { BenchRow } from './rows.ts';
import { freshRun } from './saturated.ts';

const CUSTOMERS = 200;
const MOMENT = 8_000_000;
const TIMES = 2000;
const ROUNDS = 9;

function frameUnder(mode: Mode): Frame {
  const settings = [{ path: 'crowd.size', value: CUSTOMERS }];
  const simulation = createSimulation({ ...freshRun('mumbai', mode), settings });
  simulation.runUntil(MOMENT);
  return takePicture(simulation);
}

function transferFrame(frame: Frame): () => void {
  let spare: Float64Array | undefined;
  return () => {
    const block = encodeFrame(frame, spare);
    spare = structuredClone(block, { transfer: [block.buffer as ArrayBuffer] });
    decodeFrame(spare);
  };
}

export function frameTransferCost(): BenchRow {
  const frames = MODES.map(frameUnder);
  const ours = frames.map(transferFrame);
  const repeated = (works: readonly (() => void)[]) => () => {
    for (let i = 0; i < TIMES; i++) for (const work of works) work();
  };
  const clones = frames.map((frame) => () => void structuredClone(frame));
  const [packed = 0, cloned = 1] = interleaved([repeated(ours), repeated(clones)], ROUNDS);
  return measuredRow('P8', packed / cloned, {
    microsForThree: Number(((packed * 1000) / TIMES).toPrecision(3)),
    clonedForThree: Number(((cloned * 1000) / TIMES).toPrecision(3)),
    messages: frames.reduce((sum, { flights }) => sum + flights.length, 0),
  });
}
