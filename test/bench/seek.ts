/**
 * Benchmark P6: time to seek to random points in a run of a million events. Each frame must be bit-identical to the
 * frame from a plain simulation without keyframes.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { createSimulation, ENGINE_REVISION, LIMITS } from '../../src/engine/internal.ts';
import type { Micros, Run } from '../../src/engine/internal.ts';
import { encodeFrame } from '../../src/worker/shared/frame.ts';
import { takePicture } from '../../src/worker/run/picture.ts';
import { RunHost, STRIDE } from '../../src/worker/run/run-host.ts';
import { atMost, interleaved, measuredRow, timed } from './rows.ts';
import type { BenchRow } from './rows.ts';

/** The maximum playable duration. The benchmark's nine replicas produce a million events in this time. */
const END: Micros = LIMITS.played;
const HEARTBEAT: Micros = 18_900;
const EVENTS = 1_000_000;
const SEEKS = 200;
/** The number of rounds measured. With only a few, such as three, a single garbage collection could skew the result. */
const ROUNDS = 11;
const OVERHEAD_MAX = 0.1;
const HEAP_MAX_MB = 150;

const RUN: Run = {
  scenario: 'india-dc-cut',
  mode: 'cp',
  settings: [{ path: 'services.main.raft.heartbeat', value: HEARTBEAT }],
  seed: 7,
  interventions: [],
  engineRevision: ENGINE_REVISION,
};

function seekTargets(): readonly Micros[] {
  let state = 48_271;
  return Array.from({ length: SEEKS }, () => {
    state = (state * 48_271) % 2_147_483_647;
    return Math.floor((state / 2_147_483_647) * END);
  });
}

function hosted(): RunHost {
  const checkpoint = { run: RUN, playhead: END, playedUntil: END, branches: [], undone: [] };
  const host = new RunHost(checkpoint, { createSimulation, wallMs: () => performance.now() });
  while (host.lookaheadSimulation.now < END) host.simulateAhead(8);
  return host;
}

/** Simulates the run without saving keyframes, as a baseline for measuring their cost. */
function unrecorded(): void {
  const simulation = createSimulation(RUN);
  while (simulation.now < END) simulation.runUntil(simulation.now + STRIDE);
}

function heap(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}

export function seekTimes(): BenchRow {
  const [recorded, bare] = interleaved([() => void hosted(), unrecorded], ROUNDS);
  const before = heap();
  const host = hosted();
  const held = (heap() - before) / 1e6;
  const at = seekTargets();
  const blocks = new Map<Micros, Float64Array>();
  const times = at
    .map((time) => timed(() => blocks.set(time, host.frame(time, Infinity).packedFrame)))
    .toSorted((a, b) => a - b);
  const overhead = recorded! / bare! - 1;
  const details = {
    medianMs: tenths(times[SEEKS / 2]!),
    maxMs: tenths(times.at(-1)!),
    events: host.lookaheadSimulation.events,
    keyframes: host.keyframeTimes.length,
    recordingOverhead: Math.round(overhead * 1000) / 1000,
    heapMB: Math.round(held),
    framesEqual: equalFrames(blocks),
    frames: SEEKS,
  };
  return measuredRow(
    'P6',
    times[Math.ceil(0.95 * SEEKS) - 1]!,
    details,
    atMost(
      {
        ...details,
        eventsShort: EVENTS - details.events,
        wrongFrames: SEEKS - details.framesEqual,
      },
      { recordingOverhead: OVERHEAD_MAX, heapMB: HEAP_MAX_MB, eventsShort: 0, wrongFrames: 0 },
    ),
  );
}

const tenths = (value: number): number => Math.round(value * 10) / 10;

function equalFrames(blocks: ReadonlyMap<Micros, Float64Array>): number {
  const simulation = createSimulation(RUN);
  let equal = 0;
  for (const [time, block] of [...blocks].toSorted(([a], [b]) => a - b)) {
    simulation.runUntil(time);
    const truth = encodeFrame(takePicture(simulation));
    if (truth.length === block.length && truth.every((value, i) => value === block[i])) equal++;
  }
  return equal;
}
