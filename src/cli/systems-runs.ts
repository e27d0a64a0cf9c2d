/** Simulates a case study with many seeds on all cores. The result does not depend on thread scheduling. */
import { borneOut } from '../engine/index.ts';
import type { Borne } from '../engine/index.ts';
import { distinct, measureClaims } from '../engine/internal.ts';
import type { Claim, SystemRecord } from '../engine/internal.ts';
import { onThreads } from './threads.ts';

export interface EvaluatedClaim {
  readonly claim: Claim;
  readonly borne: Borne;
}

export async function claimsOf(
  { scenario, variants, readings, claims }: SystemRecord,
  from: number,
  runs: number,
): Promise<EvaluatedClaim[]> {
  // Copy only the data: a built-in case study also holds a function, which cannot be sent to a worker.
  const system = { scenario, variants, readings, claims };
  const setups = distinct(claims);
  const measured = await measure({ system, setups, from }, setups.length * runs);
  return claims.map((claim) => {
    const values = measured.flatMap((one) => one.get(claim.id) ?? []);
    return { claim, borne: borneOut(claim, values) };
  });
}

interface Request {
  readonly system: SystemRecord;
  readonly setups: ReturnType<typeof distinct>;
  readonly from: number;
}

const measure = onThreads('systems', ({ system, setups, from }: Request, index) =>
  measureClaims(system, setups[index % setups.length]!, from + Math.floor(index / setups.length)),
);
