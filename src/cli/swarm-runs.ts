/**
 * Runs randomized fault-injection (swarm) simulations on all cores, with the seeds striped across workers. The
 * result does not depend on thread scheduling.
 */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { createSimulation, shrinkFailure, trySeed } from '../engine/index.ts';
import type { SwarmFailure, Profile } from '../engine/index.ts';
import { encodeLink } from '../share/link.ts';

export interface SwarmResult {
  readonly runs: number;
  readonly safetyViolations: number;
  readonly livenessFailures: number;
  readonly wallMs: number;
  /** The failure with the lowest seed. Its link is shrunk to the fewest faults that violate the same property. */
  readonly firstFailure: {
    readonly seed: number;
    readonly promise: string;
    readonly link: string | null;
  } | null;
}

interface SeedResult {
  readonly index: number;
  readonly breach: SwarmFailure | null;
}

export interface SwarmRequest {
  readonly profile: Profile;
  readonly from: number;
  readonly runs: number;
  /** If set, check only this property: the one that the injected bug violates. */
  readonly only: string | undefined;
  /** Whether to build a link for the first failure. Shrinking the faults is slow. */
  readonly links: boolean;
}

interface Share extends SwarmRequest {
  readonly kind: 'cap-local-swarm';
  readonly first: number;
  readonly step: number;
}

/** Runs the seeds in parallel. With `untilFound`, stops once the lowest failing seed is known. */
export async function swarmOf(request: SwarmRequest, untilFound: boolean): Promise<SwarmResult> {
  const { from, runs } = request;
  const startedAt = performance.now();
  const step = Math.min(availableParallelism(), runs);
  const tried: SeedResult[] = [];
  let lowest = Infinity;
  const shares = Array.from({ length: step }, (_, first) =>
    tryShare({ kind: 'cap-local-swarm', ...request, first, step }, (one) => {
      tried.push(one);
      if (one.breach) lowest = Math.min(lowest, one.index);
      if (process.stderr.isTTY) process.stderr.write(`\r${tried.length} of ${runs} runs`);
      return untilFound && one.index >= lowest;
    }),
  );
  await Promise.all(shares);
  if (process.stderr.isTTY) process.stderr.write('\r\u001b[K');
  const counted = untilFound ? tried.filter(({ index }) => index <= lowest) : tried;
  const breaches = counted.flatMap(({ breach }) => breach ?? []);
  const failure = breaches.find(({ seed }) => seed === from + lowest);
  return {
    runs: counted.length,
    safetyViolations: breaches.filter(({ kind }) => kind === 'safety').length,
    livenessFailures: breaches.filter(({ kind }) => kind === 'liveness').length,
    wallMs: Math.round(performance.now() - startedAt),
    firstFailure: failure
      ? {
          seed: failure.seed,
          promise: failure.promise,
          link: request.links ? linkOf(failure) : null,
        }
      : null,
  };
}

function tryShare(share: Share, shouldStop: (tried: SeedResult) => boolean): Promise<void> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(fileURLToPath(import.meta.url), { workerData: share });
    let stopped = false;
    worker.on('message', (tried: SeedResult) => {
      if (stopped || !shouldStop(tried)) return;
      stopped = true;
      void worker.terminate();
    });
    worker.on('error', reject);
    worker.on('exit', (code) => {
      if (code === 0 || stopped) resolve();
      else reject(new Error(`a worker ended with code ${code}`));
    });
  });
}

/** Returns a link to the shrunk run, at its first linearizability violation or else at its end. */
function linkOf(breach: SwarmFailure): string | null {
  const run = shrinkFailure(breach);
  const simulation = createSimulation(run);
  simulation.runUntil(run.scenario.duration);
  const [first] = simulation.measures().violations;
  const link = encodeLink({
    run,
    playhead: first?.time ?? run.scenario.duration,
    prefixHash: null,
    firstContradiction: null,
    language: null,
  });
  return link.ok ? link.value : null;
}

// Worker threads load this same bundle and only run their share of the seeds.
const share = workerData as Share | null;
if (!isMainThread && share?.kind === 'cap-local-swarm') {
  const { profile, from, runs, only, first, step } = share;
  for (let index = first; index < runs; index += step) {
    const tried: SeedResult = { index, breach: trySeed(from + index, profile, only) };
    parentPort?.postMessage(tried, []);
  }
}
