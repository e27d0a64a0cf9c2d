import { describe, expect, test } from 'vitest';
import type { Intervention, ServiceSettings, Simulation } from '../../../../src/engine/internal.ts';
import { ms, outage, outcomes, simulated } from '../../runs.ts';
import { changes, HOSTS, isolation, pays, reads, triangle } from '../../small.ts';

describe('transaction relay', () => {
  const scenario = triangle({
    mode: 'longest-chain',
    nakamoto: { blockInterval: ms(500), confirmations: 1, hashPower: { west: 100_000 } },
  });

  test.each<[string, Intervention[]]>([
    ['is two hops away', [isolation('block', 1, 'north', ['west'])]],
    ['was cut off', [isolation('block', 1, 'north'), isolation('unblock', 4000, 'north')]],
    ['was down', outage('west', ms(500), ms(4000))],
  ])('a payment is mined once although the miner %s', (_, faults) => {
    const simulation = simulated({ scenario, interventions: [...faults, pays(1000, 'north', 7)] });
    expect(outcomes(simulation)).toEqual(['ok']);
    expect(HOSTS.map((_, slot) => simulation.held(slot, 'stock')?.data)).toEqual([893, 893, 893]);
  });

  test('a declined double spend leaves every mempool, so a later deposit does not revive it', () => {
    const deposit = changes(15_000, 'east', { kind: 'add', amount: 900 });
    const simulation = simulated({
      scenario,
      interventions: [pays(1000, 'north', 600), pays(1000, 'east', 600), deposit],
    });
    expect(simulation.held(2, 'stock')?.data).toBe(1200);
  });

  test('Tendermint decides a payment of a replica that reaches only one other', () => {
    const interventions = [isolation('block', 1, 'north', ['west']), pays(1000, 'north', 7)];
    expect(outcomes(simulated({ scenario: triangle({ mode: 'bft' }), interventions }))).toEqual([
      'ok',
    ]);
  });
});

describe('Paxos under contention', () => {
  function contended(dynamo: NonNullable<ServiceSettings['dynamo']>, asShipped = false) {
    const scenario = triangle({
      mode: 'tunable',
      read: 'SERIAL',
      write: 'SERIAL',
      dynamo: { writeTimeout: ms(9000), ...dynamo },
    });
    for (const fibre of scenario.fibres)
      fibre.latency = { kind: 'uniform', min: ms(30), max: ms(60) };
    const interventions = Array.from({ length: 6 }, (_, round) =>
      HOSTS.map((host, i) => pays(1000 + round * 10_000 + i * round * 22, host, 1)),
    ).flat();
    const simulation = simulated(
      { scenario, interventions, settings: [{ path: 'asShipped', value: asShipped }] },
      ms(62_000),
      { notes: true },
    );
    const unknown = simulation.history.filter(({ outcome }) => outcome === 'unknown');
    return { simulation, unknown };
  }
  const notesOf = ({ notes }: Simulation, id: number, kind: string) =>
    notes.filter(({ note }) => note.kind === kind && Reflect.get(note, 'operation') === id);

  test('by default every request is answered', () => {
    expect(contended({}).unknown).toEqual([]);
  });

  test('as shipped, a loser waits at most 99 ms, and tries no ballot after 1 s', () => {
    const { simulation, unknown } = contended({ partialAccept: 'retry' }, true);
    expect(unknown.length).toBeGreaterThan(0);
    for (const { id } of simulation.history) {
      const prepared = notesOf(simulation, id, 'paxos-prepared').map(({ time }) => time);
      expect(prepared.at(-1)! - prepared[0]!).toBeLessThan(ms(1000));
      for (const { time } of notesOf(simulation, id, 'paxos-lost'))
        expect((prepared.find((at) => at > time) ?? time) - time).toBeLessThanOrEqual(ms(99));
    }
  });

  test('as shipped, a proposal that only a minority accepts is unknown, and the history stays linearizable', () => {
    const { simulation, unknown } = contended({ contentionTimeout: ms(9000) }, true);
    expect(unknown.length).toBeGreaterThan(0);
    for (const { id } of unknown)
      expect(notesOf(simulation, id, 'paxos-lost').at(-1)?.note).toMatchObject({ isPartial: true });
    expect(simulation.measures().violations).toHaveLength(0);
  });
});

describe('the age of a leader’s data', () => {
  const read = (members: string[], ...interventions: Intervention[]) => {
    const raft = { members, reads: 'local', maxAge: ms(1), whenStale: 'refuse' } as const;
    return simulated(
      {
        scenario: triangle({ mode: 'cp', raft }),
        interventions: [...interventions, reads(5017, 'north'), reads(5018, 'east')],
      },
      ms(6000),
    );
  };
  const change = { at: ms(2000), service: 'main' };

  test.each<[string, string[], Intervention[]]>([
    ['from the start', ['north'], []],
    ['after a change of members', HOSTS, [{ kind: 'members', ...change, hosts: ['north'] }]],
    ['after a takeover', HOSTS, [{ kind: 'takeover', ...change, host: 'north' }]],
  ])('is 0 for the only voter %s, and not for its learner', (_, members, interventions) => {
    const simulation = read(members, ...interventions);
    expect(simulation.history).toMatchObject([
      { reply: { outcome: 'ok', age: 0 } },
      { why: 'too-old' },
    ]);
  });

  test('grows again once there is a second voter', () => {
    expect(
      outcomes(read(['north'], { kind: 'members', ...change, hosts: ['north', 'east'] })),
    ).toEqual(['failed', 'failed']);
  });
});
