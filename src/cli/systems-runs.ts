/** Simulates a case study with many seeds on all cores. The result does not depend on thread scheduling. */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { borneOut } from '../engine/index.ts';
import type { Borne } from '../engine/index.ts';
import { distinct, measureClaims } from '../engine/internal.ts';
import type { Claim, SystemRecord } from '../engine/internal.ts';

interface Measured {
  readonly seed: number;
  readonly values: ReadonlyMap<string, number>;
}

interface Share {
  readonly kind: 'cap-local-systems';
  readonly system: SystemRecord;
  readonly from: number;
  readonly runs: number;
  readonly first: number;
  readonly step: number;
}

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
  const step = availableParallelism();
  const shares = Array.from({ length: step }, (_, first) =>
    measure({ kind: 'cap-local-systems', system, from, runs, first, step }),
  );
  const measured = (await Promise.all(shares)).flat().sort((a, b) => a.seed - b.seed);
  return claims.map((claim) => {
    const values = measured.flatMap((one) => one.values.get(claim.id) ?? []);
    return { claim, borne: borneOut(claim, values) };
  });
}

function measure(share: Share): Promise<Measured[]> {
  return new Promise((resolve, reject) => {
    const results: Measured[] = [];
    const worker = new Worker(fileURLToPath(import.meta.url), { workerData: share });
    worker.on('message', (result: Measured) => results.push(result));
    worker.on('error', reject);
    worker.on('exit', (code) => {
      if (code === 0) resolve(results);
      else reject(new Error(`a worker ended with code ${code}`));
    });
  });
}

// Worker threads load this same bundle and only simulate their share of the runs.
const share = workerData as Share | null;
if (!isMainThread && share?.kind === 'cap-local-systems') {
  const setups = distinct(share.system.claims);
  for (let index = share.first; index < setups.length * share.runs; index += share.step) {
    const seed = share.from + Math.floor(index / setups.length);
    const values = measureClaims(share.system, setups[index % setups.length]!, seed);
    parentPort?.postMessage({ seed, values } satisfies Measured, []);
  }
}
