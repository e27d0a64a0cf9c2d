/** Runs random fault-injection simulations on all cores. Results do not depend on thread scheduling. */
import { createSimulation, shrinkFailure, trySeed } from '../engine/index.ts';
import type { SwarmFailure, Profile } from '../engine/index.ts';
import { encodeLink } from '../formats/link/link.ts';
import { onThreads } from './threads.ts';
import { showProgress } from './usage.ts';

export interface SwarmResult {
  readonly runs: number;
  readonly safetyViolations: number;
  readonly livenessFailures: number;
  readonly wallMs: number;
  /** The failing run with the lowest seed. `link` is a share link to it, shrunk to the faults that matter. */
  readonly firstFailure: {
    readonly seed: number;
    readonly promise: string;
    readonly link: string | null;
  } | null;
}

export interface SwarmRequest {
  readonly profile: Profile;
  readonly from: number;
  readonly runs: number;
  /** If set, ignore violations of other properties. Used to check that an injected bug violates this one. */
  readonly only: string | undefined;
  /** Whether to build a share link to the first failing run. This is slow, because the run is shrunk first. */
  readonly links: boolean;
}

/** Runs the seeds in parallel. With `untilFound`, stops once the lowest failing seed is known. */
export async function swarmOf(request: SwarmRequest, untilFound: boolean): Promise<SwarmResult> {
  const { runs } = request;
  const startedAt = performance.now();
  let [done, lowest] = [0, Infinity];
  const tried = await trySeeds(request, runs, (breach, index) => {
    if (breach) lowest = Math.min(lowest, index);
    showProgress(`${++done} of ${runs} runs`);
    return untilFound && index >= lowest;
  });
  showProgress();

  const counted = untilFound ? tried.slice(0, lowest + 1) : tried;
  const breaches = counted.filter((breach) => breach !== null);
  const [failure] = breaches;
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

/**
 * Returns a share link to the minimised failing run. It opens at the first linearizability violation, if any, or else
 * at the end.
 */
function linkOf(breach: SwarmFailure): string | null {
  const run = shrinkFailure(breach);
  const simulation = createSimulation(run);
  simulation.runUntil(run.scenario.duration);
  const [first] = simulation.measures().violations;
  const link = encodeLink({ run, playhead: first?.time ?? run.scenario.duration });
  return link.ok ? link.value : null;
}

const trySeeds = onThreads('swarm', ({ profile, from, only }: SwarmRequest, index) =>
  trySeed(from + index, profile, only),
);
