/** The runs of a system over all cores. What is told does not depend on which core was faster. */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { borneOut } from '../engine/index.ts';
import type { Borne } from '../engine/index.ts';
import { distinct, measureClaims } from '../engine/internal.ts';
import type { Claim, SystemRecord } from '../engine/internal.ts';

/** One run of a system, and what each claim about it came to. */
interface Measured {
  readonly seed: number;
  readonly values: ReadonlyMap<string, number>;
}

/** A worker's share: every so many-th of all runs. */
interface Share {
  readonly kind: 'cap-local-systems';
  readonly system: SystemRecord;
  readonly from: number;
  readonly runs: number;
  readonly first: number;
  readonly step: number;
}

export interface Judged {
  readonly claim: Claim;
  readonly borne: Borne;
}

/** Each claim beside what `runs` seeds from `from` on came to. */
export async function claimsOf(
  { scenario, variants, readings, claims }: SystemRecord,
  from: number,
  runs: number,
): Promise<Judged[]> {
  // A built-in system also has a function for the page, which cannot be sent to a worker.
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

// The bundle is also the worker's file: a worker only does its share.
const share = workerData as Share | null;
if (!isMainThread && share?.kind === 'cap-local-systems') {
  const setups = distinct(share.system.claims);
  for (let index = share.first; index < setups.length * share.runs; index += share.step) {
    const seed = share.from + Math.floor(index / setups.length);
    const values = measureClaims(share.system, setups[index % setups.length]!, seed);
    parentPort?.postMessage({ seed, values } satisfies Measured, []);
  }
}
