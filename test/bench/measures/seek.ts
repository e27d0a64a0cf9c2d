/**
 * Time to seek to random points in a run of a million events. Each frame must be bit-identical to the
 * frame from a plain simulation without keyframes.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { createSimulation, ENGINE_REVISION, LIMITS } from '../../../src/engine/internal.ts';
import type { Micros, Run } from '../../../src/engine/internal.ts';
import { encodeFrame } from '../../../src/worker/shared/frame.ts';
import { captureFrame } from '../../../src/worker/run/picture.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import type { Figures } from '../rows.ts';
import { tenths, timed } from '../timing.ts';

/** The maximum playable duration. The benchmark's nine replicas produce a million events in this time. */
const END: Micros = LIMITS.played;
const HEARTBEAT: Micros = 18_900;
const SEEKS = 200;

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
  const host = new RunHost(checkpoint, { ...fullEngine, wallMs: () => performance.now() });
  while (host.lookaheadSimulation.now < END) host.simulateAhead(8);
  return host;
}

function heap(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}

export function measure(): Figures {
  const before = heap();
  const host = hosted();
  const held = (heap() - before) / 1e6;
  const at = seekTargets();
  const blocks = new Map<Micros, Float64Array>();
  const times = at
    .map((time) => timed(() => blocks.set(time, host.frame(time, Infinity).packedFrame)))
    .toSorted((a, b) => a - b);
  if (equalFrames(blocks) < blocks.size) throw new Error('a seek gave a wrong frame');
  return {
    seekP95Ms: tenths(times[Math.ceil(0.95 * SEEKS) - 1]!),
    keyframesMB: Math.round(held),
    events: host.lookaheadSimulation.events,
  };
}

function equalFrames(blocks: ReadonlyMap<Micros, Float64Array>): number {
  const simulation = createSimulation(RUN);
  let equal = 0;
  for (const [time, block] of [...blocks].toSorted(([a], [b]) => a - b)) {
    simulation.runUntil(time);
    const truth = encodeFrame(captureFrame(simulation));
    if (truth.length === block.length && truth.every((value, i) => value === block[i])) equal++;
  }
  return equal;
}
