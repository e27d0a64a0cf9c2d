/** Runs random fault-injection simulations on all cores. Results do not depend on thread scheduling. */
import { createSimulation } from '../engine/internal.ts';
import { shrinkFailure, shrinkBrokenInvariant } from '../tools/model.ts';
import type { Micros, RandomRunProfile, Run } from '../engine/internal.ts';
import type { FailureWithAssertion, BrokenInvariant } from '../tools/model.ts';
import { encodeLink } from '../formats/link/link.ts';
import type { CliWords } from './text/index.ts';
import { createTaskRunner } from './tasks.ts';
import { showProgress } from './usage.ts';

export interface SwarmResult {
  readonly runs: number;
  readonly safetyViolations: number;
  readonly livenessFailures: number;
  readonly wallMs: number;
  /**
   * The failing run with the lowest seed. Its `link` is a share link to a shrunk copy of the run,
   * which keeps only the faults needed for the failure.
   */
  readonly firstFailure: {
    readonly seed: number;
    readonly property: string;
    readonly link: string | null;
    /**
     * Set if the engine broke one of its own invariants. In that case, `property` is the name of
     * the invariant.
     */
    readonly assertion?: BrokenInvariant;
  } | null;
}

export interface SwarmRequest {
  readonly profile: RandomRunProfile;
  readonly firstSeed: number;
  readonly runs: number;
  /**
   * If set, violations of all other properties are ignored. This is used to check that an injected
   * bug violates the expected property.
   */
  readonly onlyProperty: string | undefined;
  /** Whether to build a share link to the first failing run. This is slow, because the run is shrunk first. */
  readonly linksFirstFailure: boolean;
}

/**
 * Simulates each seed, and resolves to the results in seed order. A result is the run's failure, or
 * null if the run passed. If `untilFound` is true, the list ends at the first failure.
 */
function trySeeds({ profile, firstSeed, runs, onlyProperty }: SwarmRequest, untilFound: boolean) {
  const inputs = {
    length: runs,
    at: (index: number) => [firstSeed + index, profile, onlyProperty] as const,
  };
  const runner = createTaskRunner();
  const results: (FailureWithAssertion | null)[] = [];
  let done = 0;
  let firstNotPassed = 0;
  return new Promise<typeof results>((resolve, reject) => {
    runner.start('swarmRun', inputs, {
      onResult: (failure, index) => {
        results[index] = failure;
        showProgress(`${++done} of ${runs} runs`);
        while (results[firstNotPassed] === null) firstNotPassed++;
        if (!untilFound || !results[firstNotPassed]) return;
        runner.stop();
        resolve(results.slice(0, firstNotPassed + 1));
      },
      onDone: () => resolve(results),
      onError: reject,
    });
  });
}

/**
 * Simulates the requested seeds in parallel, and counts the failures. If `untilFound` is true, it
 * stops as soon as the lowest failing seed is known. The result's `shrunk` is that seed's run,
 * reduced to the faults needed for the failure.
 */
export async function runSwarmSeeds(
  request: SwarmRequest,
  untilFound: boolean,
): Promise<SwarmResult & { readonly shrunk: Run | null }> {
  const startedAt = performance.now();
  const counted = await trySeeds(request, untilFound);
  showProgress();

  const breaches = counted.filter((breach) => breach !== null);
  const [failure] = breaches;
  const wallMs = Math.round(performance.now() - startedAt);
  const shrunk = failure && request.linksFirstFailure ? shrink(failure) : null;
  return {
    shrunk: shrunk?.run ?? null,
    runs: counted.length,
    safetyViolations: breaches.filter(({ kind }) => kind === 'safety').length,
    livenessFailures: breaches.filter(({ kind }) => kind === 'liveness').length,
    wallMs,
    firstFailure: failure
      ? {
          seed: failure.seed,
          property: failure.property,
          link: shrunk && linkOf(shrunk.run, shrunk.at),
          ...(failure.assertion && { assertion: failure.assertion }),
        }
      : null,
  };
}

/**
 * Shrinks a failing run to the faults that cause the failure. The result's `at` is the time at
 * which the shrunk run breaks an engine invariant or first violates linearizability. If it does
 * neither, `at` is its end time.
 */
function shrink(failure: FailureWithAssertion): { readonly run: Run; readonly at: Micros } {
  if (failure.assertion) return shrinkBrokenInvariant(failure.run, failure.assertion);
  const run = shrinkFailure(failure);
  const simulation = createSimulation(run);
  simulation.runUntil(run.scenario.duration);
  const [first] = simulation.measures().violations;
  return { run, at: first?.time ?? run.scenario.duration };
}

function linkOf(run: Run, playhead: Micros): string | null {
  const link = encodeLink({ run, playhead });
  return link.ok ? link.value : null;
}

/**
 * Returns the lines that report a broken engine invariant: a message and the stack trace. The
 * stack's first line already contains the simulated time, the replica and the values.
 */
export const brokenInvariantLines = (
  { invariant, facts, stack }: BrokenInvariant,
  { swarm: messages }: CliWords,
): string[] => [messages.assertion({ seed: String(facts.seed), invariantName: invariant }), stack];
