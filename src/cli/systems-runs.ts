/** The runs of a system over all cores. What is told does not depend on which core was faster. */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { SYSTEMS, borneOut, createSimulation } from '../engine/index.ts';
import type { Borne, Claim, Claimed } from '../engine/index.ts';
import { ENGINE_REVISION } from '../engine/index.ts';

/** One run of a system, and what each claim about it came to. */
interface Measured {
  readonly run: string;
  readonly seed: number;
  readonly values: Readonly<Record<string, number>>;
}

/** A worker's share: every so many-th of all runs. Claims are code, so it finds them by the system's name. */
interface Share {
  readonly kind: 'cap-local-systems';
  readonly system: string;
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
export async function claimsOf(system: Claimed, from: number, runs: number): Promise<Judged[]> {
  const step = availableParallelism();
  const shares = Array.from({ length: step }, (_, first) =>
    measure({ kind: 'cap-local-systems', system: system.scenario.name, from, runs, first, step }),
  );
  const measured = (await Promise.all(shares)).flat().sort((a, b) => a.seed - b.seed);
  return system.claims.map((claim) => {
    const values = measured.flatMap(({ run, values: all }) =>
      run === claim.run ? [all[claim.id]!] : [],
    );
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

function oneOf({ runs, claims, unmeasured }: Claimed, run: string, seed: number): Measured {
  const simulation = createSimulation(
    { ...runs[run]!, seed, engineRevision: ENGINE_REVISION },
    { measured: !unmeasured },
  );
  const { duration } = simulation.scenario;
  const values: Record<string, number> = {};
  const about = claims.filter((claim) => claim.run === run);
  for (const { id, at, measure: of } of about.toSorted(
    (a, b) => (a.at ?? duration) - (b.at ?? duration),
  )) {
    simulation.runUntil(at ?? duration);
    values[id] = of(simulation);
  }
  return { run, seed, values };
}

// The bundle is also the worker's file: a worker only does its share.
const share = workerData as Share | null;
if (!isMainThread && share?.kind === 'cap-local-systems') {
  const system = SYSTEMS.find(({ scenario }) => scenario.name === share.system)!;
  const names = [...new Set(system.claims.map(({ run }) => run))];
  for (let index = share.first; index < names.length * share.runs; index += share.step) {
    const run = names[index % names.length]!;
    const seed = share.from + Math.floor(index / names.length);
    parentPort?.postMessage(oneOf(system, run, seed), []);
  }
}
