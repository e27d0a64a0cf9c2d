/** The time that the engine takes for a message of saturated Raft, relative to etcd's library. */
import { createSimulation } from '../../../src/engine/internal.ts';
import type { Run } from '../../../src/engine/internal.ts';
import type { Figures } from '../rows.ts';
import { interleaved, rounded, warmUp } from '../timing.ts';
import { freshRun, runToEnd, saturated } from '../saturated.ts';
import { holdOurs } from './queue.ts';

const ROUNDS = 15;
const HOLDS = 400_000;
/** What a message costs in etcd's `RawNode`, in pops and pushes on our event queue. The README has the method. */
const ETCD_HOLDS = 40;

function pendingIn(run: Run): number {
  const simulation = createSimulation(run);
  simulation.runUntil(simulation.scenario.duration / 2);
  return simulation.flights(0).length;
}

/** Counts only messages between replicas, for a fair comparison with etcd's Raft, which has no clients. */
function betweenReplicas(run: Run): number {
  let count = 0;
  const counter = {
    clone: () => counter,
    delivered: ({ from, to }: { from: number; to: number }) => {
      if (from >= 0 && to >= 0) count++;
    },
  };
  const simulation = createSimulation(run, { measured: false, observers: () => [counter] });
  simulation.runUntil(simulation.scenario.duration);
  return count;
}

export function measure(): Figures {
  const run = freshRun(saturated(), 'cp');
  const contestants = [holdOurs(pendingIn(run), HOLDS), () => void runToEnd(run)];
  warmUp(contestants);
  const [queueMs, runMs] = interleaved(contestants, ROUNDS);
  const etcdMs = (betweenReplicas(run) * ETCD_HOLDS * queueMs!) / HOLDS;
  return { ofEtcd: rounded(runMs! / etcdMs) };
}
