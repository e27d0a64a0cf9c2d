/** Simulates a system with many seeds on all cores. The result does not depend on thread scheduling. */
import { checkClaim, distinctSetups } from '../course/model.ts';
import type { Claim, SystemRecord } from '../engine/internal.ts';
import type { ClaimCheck } from '../course/model.ts';
import { runTasks } from './tasks.ts';

export interface EvaluatedClaim {
  readonly claim: Claim;
  readonly evaluation: ClaimCheck;
}

/**
 * Simulates a system with `runs` consecutive seeds, and checks whether each claim's measured values
 * lie in the claimed range.
 */
export async function evaluateClaims(
  { scenario, variants, readings, claims }: SystemRecord,
  from: number,
  runs: number,
): Promise<EvaluatedClaim[]> {
  // Copy only the system's data fields, because the copy is sent to a worker. A built-in system
  // also holds a function, which cannot be sent.
  const system = { scenario, variants, readings, claims };
  const setups = distinctSetups(claims);
  const seeds = Array.from({ length: runs }, (_, index) => from + index);
  const inputs = seeds.flatMap((seed) => setups.map((setup) => [system, setup, seed] as const));
  const measured = (await runTasks('claims', inputs)).flat();
  return claims.map((claim) => {
    const values = measured.flatMap((valuesByClaim) => valuesByClaim.get(claim.id) ?? []);
    return { claim, evaluation: checkClaim(claim, values) };
  });
}
