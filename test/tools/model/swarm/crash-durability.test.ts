/** Checks which acknowledged writes and votes survive random crashes, which lose everything not on disk. */
import { expect, test, vi } from 'vitest';
import { outage, SECOND, simulated } from '../../../engine/runs.ts';
import type {
  ClientSettings,
  Flight,
  Intervention,
  OperationRecord,
  Run,
  Scenario,
  Simulation,
} from '../../../../src/engine/internal.ts';
import type { CloneableObserver } from '../../../../src/engine/kernel/ports.ts';
import {
  uniformInteger,
  KeyedRandom,
  createRandomPurpose,
} from '../../../../src/engine/kernel/random.ts';
import { ordinalOf } from '../../../../src/engine/model.ts';
import type { RaftState } from '../../../../src/engine/protocol/raft/state.ts';
import { mumbai } from '../../../../src/engine/scenario/library/mumbai.ts';
import { clientAt, openLoop } from '../../../engine/scenarios.ts';
import { sized } from '../../../tiers.ts';

vi.setConfig({ testTimeout: 900_000 });

const INSTANTS = sized(60, 1000);
const CRASHES_A_RUN = 4;
const RUNS = INSTANTS / CRASHES_A_RUN;
const END = 14 * SECOND;
const KEYS = mumbai.hosts.map((_, i) => `wallet-${i}`);
const CRASH = createRandomPurpose('test/crash');

/** Creates a client that is the only writer of its key, so its last acknowledged write must survive. */
function client(index: number): ClientSettings {
  const { id, site } = mumbai.hosts[index]!;
  return clientAt(site, {
    id: `writer-${index}`,
    host: id,
    deadline: 200_000,
    workload: openLoop(220_000, 320_000, {
      start: SECOND,
      end: 10 * SECOND,
      keys: [KEYS[index]!],
      payMax: 3,
    }),
  });
}

/** Four crashes per run, each of a random set of hosts at a random time, with a quick restart. */
function crashes(seed: number): Intervention[] {
  const draws = new KeyedRandom(seed);
  const draw = (crash: number, what: number): number =>
    draws.uniform(CRASH, crash, what, 0, 0, 0, 0);
  return Array.from({ length: CRASHES_A_RUN }, (_, crash) => {
    const at = SECOND * 2 * (crash + 1) + uniformInteger(0, SECOND, draw(crash, 0));
    const back = at + uniformInteger(20_000, 700_000, draw(crash, 1));
    const power = draw(crash, 2) < 0.4;
    const hosts = mumbai.hosts.filter((_host, i) => power || draw(crash, 3 + i) < 0.4);
    return hosts.flatMap(({ id: host }) => outage(host, at, back));
  }).flat();
}

function scenario(mode: 'cp' | 'ap', commitLog: 'batch' | 'periodic' = 'batch'): Scenario {
  return {
    ...mumbai,
    name: 'crashes',
    duration: END,
    hosts: mumbai.hosts.map((host) => ({
      ...host,
      disk: { kind: 'uniform', min: 500, max: 8000 },
    })),
    services: {
      main: {
        mode,
        hosts: mumbai.hosts.map(({ id }) => id),
        initial: Object.fromEntries(KEYS.map((key) => [key, 1_000_000])),
        dynamo: { commitLog, commitLogInterval: SECOND },
      },
    },
    clients: mumbai.hosts.map((_, index) => client(index)),
  };
}

function crashed(
  whole: Scenario,
  seed: number,
  observers: readonly CloneableObserver[] = [],
): Simulation {
  const interventions = crashes(seed).toSorted((a, b) => a.at - b.at);
  const run: Run = { scenario: whole, settings: [], seed, interventions, engineRevision: 1 };
  return simulated(run, END, { observers: () => observers });
}

const acknowledged = ({ history }: Simulation): OperationRecord[] =>
  history.filter(({ outcome }) => outcome === 'ok');

class Votes implements CloneableObserver {
  readonly twice: string[] = [];
  given = 0;
  private readonly votes = new Map<string, number>();

  clone(): Votes {
    return this;
  }

  sent(flight: Flight): void {
    const { kind, from, to } = flight;
    const { term, granted } = flight.payload as { term: number; granted?: boolean };
    // Sending RequestVote implies that the candidate voted for itself.
    if (kind === 'request-vote') this.vote(from, term, from);
    else if (kind === 'request-vote-reply' && granted) this.vote(from, term, to);
  }

  private vote(by: number, term: number, candidate: number): void {
    const name = `${by} in term ${term}`;
    const before = this.votes.get(name);
    if (before !== undefined && before !== candidate) this.twice.push(name);
    this.votes.set(name, candidate);
    this.given++;
  }
}

test('Raft: crashes lose no acknowledged write, and no replica votes twice in a term', () => {
  let writes = 0;
  let votes = 0;
  for (let seed = 1; seed <= RUNS; seed++) {
    const watcher = new Votes();
    const simulation = crashed(scenario('cp'), seed, [watcher]);
    expect(watcher.twice, `seed ${seed}`).toEqual([]);
    votes += watcher.given;
    const ok = acknowledged(simulation);
    writes += ok.length;
    for (const { state } of simulation.replicas) {
      const { log, lastApplied } = state as RaftState;
      const applied = new Set(
        log.entries
          .slice(0, lastApplied + 1)
          .map((entry) => (entry.kind === 'command' ? entry.request.id : 0)),
      );
      expect(
        ok.filter(({ id }) => !applied.has(id)).map(({ id }) => id),
        `seed ${seed}`,
      ).toEqual([]);
    }
    expect(simulation.measures().verdict, `seed ${seed}`).not.toBe('violated');
  }
  // Guard against vacuous runs without writes or votes.
  expect(writes).toBeGreaterThan(RUNS * 20);
  expect(votes).toBeGreaterThan(RUNS * 20);
});

/**
 * Finds lost writes independently of the engine's metrics. An acknowledged write is lost if it is newer than every
 * replica's version of the key.
 */
function missing(simulation: Simulation): number[] {
  return KEYS.flatMap((key) => {
    const held = simulation.replicas.map(({ slot }) => simulation.held(slot, key)!.id);
    const newest = Math.max(...held.map(ordinalOf), -1);
    const nothing = held.every((id) => id === 0);
    return acknowledged(simulation)
      .filter(({ id, op }) => op.key === key && (nothing || ordinalOf(id) > newest))
      .map(({ id }) => id);
  });
}

test('Dynamo with a batch commit log: crashes lose no acknowledged write', () => {
  let writes = 0;
  for (let seed = 1; seed <= RUNS; seed++) {
    const simulation = crashed(scenario('ap'), seed);
    expect(missing(simulation), `seed ${seed}`).toEqual([]);
    expect(simulation.measures().lostWrites, `seed ${seed}`).toEqual([]);
    writes += acknowledged(simulation).length;
  }
  expect(writes).toBeGreaterThan(RUNS * 50);
});

test('with Dynamo’s periodic commit log, crashes lose writes, and each loss is reported with the cause `crash`', () => {
  let losses = 0;
  for (let seed = 1; seed <= RUNS; seed++) {
    const simulation = crashed(scenario('ap', 'periodic'), seed);
    const { lostWrites } = simulation.measures();
    losses += lostWrites.length;
    expect(new Set(lostWrites.map(({ cause }) => cause)), `seed ${seed}`).toEqual(
      new Set(lostWrites.length > 0 ? ['crash'] : []),
    );
    const listed = new Set(lostWrites.map(({ version }) => version));
    expect(
      missing(simulation).filter((id) => !listed.has(id)),
      `seed ${seed}`,
    ).toEqual([]);
  }
  expect(losses).toBeGreaterThan(RUNS / 2);
});
