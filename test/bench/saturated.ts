import { builtIn, createSimulation, ENGINE_REVISION } from '../../src/engine/internal.ts';
import type { Mode, Run, Scenario } from '../../src/engine/internal.ts';

export function freshRun(scenario: Run['scenario'], mode: Mode): Run {
  return {
    scenario,
    mode,
    settings: [],
    seed: 7,
    interventions: [],
    engineRevision: ENGINE_REVISION,
  };
}

/** Simulates a run to its end with everything on except the event log, which only the UI needs. */
export function runToEnd(run: Run): ReturnType<typeof createSimulation> {
  const simulation = createSimulation(run, { chronicle: false });
  simulation.runUntil(simulation.scenario.duration);
  // Computing the results counts towards the measured time.
  simulation.traceHash();
  simulation.measures();
  return simulation;
}

const DURATION = 3_000_000;

/** The site at the centre of a large cluster's star topology. A full mesh would need too many links. */
const HUB = 'hub';

/**
 * A scenario with replicas 10-15 ms apart and enough clients that the Raft leader always has entries to replicate.
 * The topology is a full mesh (`pairs`) or a star with fewer clients (`hub`).
 */
export function saturated(replicas = 5, joined: 'pairs' | 'hub' = 'pairs'): Scenario {
  const mumbai = builtIn('mumbai')!;
  const places = Array.from({ length: replicas }, (_, index) => `place-${index + 1}`);
  const latency = { kind: 'uniform', min: 10_000, max: 15_000 } as const;
  const half = { kind: 'uniform', min: 5000, max: 7500 } as const;
  const keys = Array.from({ length: 50 }, (_, index) => `wallet-${index}`);
  return {
    ...mumbai,
    name: 'saturated',
    duration: DURATION,
    sites: [...places, HUB].map((id, index) => ({ id, lon: 72.8 + index / 100, lat: 19 })),
    hosts: places.map((id) => ({ id, site: id })),
    fibres:
      joined === 'hub'
        ? places.map((a) => ({ id: a, a, b: HUB, latency: half }))
        : places.flatMap((a, at) =>
            places.slice(at + 1).map((b) => ({ id: `${a}_${b}`, a, b, latency })),
          ),
    services: {
      main: {
        mode: 'cp',
        hosts: places,
        initial: Object.fromEntries(keys.map((key) => [key, 1_000_000])),
      },
    },
    clients: Array.from({ length: joined === 'hub' ? 80 : 250 }, (_, index) => ({
      id: `customer-${index + 1}`,
      site: places[index % places.length]!,
      service: 'main',
      host: places[index % places.length]!,
      access: { kind: 'uniform', min: 1000, max: 2000 },
      deadline: 75_000,
      workload: {
        kind: 'open-loop',
        gapMin: 80_000,
        gapMax: 90_000,
        start: 500_000,
        // Without an end time, validation would reject the workload as having too many requests.
        end: DURATION,
        keys: [keys[index % keys.length]!],
        readShare: 0,
        payMin: 1,
        payMax: 9,
      },
    })),
    cuts: [],
    timeline: [],
  };
}
