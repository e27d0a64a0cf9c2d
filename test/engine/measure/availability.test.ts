/** Majority availability: a request must succeed if it can reach a majority of Raft voters or of its key's replicas. */
import { describe, expect, test } from 'vitest';
import type { Intervention, Scenario, ServiceSettings } from '../../../src/engine/internal.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { check, ISLAND, ms, pay, simulated } from '../runs.ts';

const SOUTH = ['nariman-point', 'worli'];
const EACH = 250;

/** Cuts the south off from the north at 2 s. From 4 s, after the cut is detected, both clients pay and read in turn. */
function cutOff(service: Partial<ServiceSettings>, timeline: readonly Intervention[] = []) {
  const main: ServiceSettings = { ...mumbai.services['main']!, ...service };
  const cut: Intervention = { kind: 'cut', at: ms(2000), fibres: ISLAND };
  const scenario: Scenario = {
    ...mumbai,
    name: 'deciders',
    services: { main },
    timeline: [...timeline, cut].toSorted((a, b) => a.at - b.at),
  };
  const asked = Array.from({ length: 12 }, (_, i) => ms(4000 + EACH * i)).flatMap((at, i) => {
    const ask = (client: string) => (i % 2 === 0 ? pay(at, client, 1) : check(at, client));
    return [ask('asha'), ask('ravi')];
  });
  const simulation = simulated({ scenario, interventions: asked }, ms(8000));
  const { formal } = simulation.measures();
  const of = (client: string) => {
    const index = scenario.clients.findIndex(({ id }) => id === client);
    const own = simulation.history.filter((record) => record.client === index);
    return own.filter(({ outcome }) => outcome === 'ok').length / own.length;
  };
  return { formal, south: of('asha'), north: of('ravi'), simulation };
}

describe('majority availability under Raft counts only the voting replicas', () => {
  test('a partition side with two of the three voters is available, even though it has only two of the five replicas', () => {
    const { formal, south, north } = cutOff({ raft: { members: [...SOUTH, 'vashi'] } });
    expect([south, north]).toEqual([1, 0]);
    expect(formal.majority).toEqual({ answered: 12, closed: 12 });
    expect(formal.total).toEqual({ answered: 12, closed: 24 });
  });

  test.each(['joint', 'single-server'] as const)(
    'after a membership change, the majority is counted among the new voters (method: %s)',
    (way) => {
      const hosts = [...SOUTH, 'vashi'];
      const named: Intervention = { kind: 'members', at: ms(1000), service: 'main', hosts };
      const { formal, south, north } = cutOff({ raft: { membership: way } }, [named]);
      expect([south, north]).toEqual([1, 0]);
      expect(formal.majority).toEqual({ answered: 12, closed: 12 });
    },
  );

  test('during joint consensus, a side needs a majority of both the old and the new voters to count as available', () => {
    // The membership change begins during the partition, so the leader in the north cannot complete it.
    const hosts = [...SOUTH, 'bkc'];
    const named: Intervention = { kind: 'members', at: ms(3000), service: 'main', hosts };
    const { formal, south, north, simulation } = cutOff({}, [named]);
    expect([south, north]).toEqual([0, 0]);
    expect(formal.majority.closed).toBe(0);
    const north3 = ['bkc', 'andheri', 'vashi'];
    expect(simulation.deciders('main', 'wallet', north3)).toHaveLength(2);
  });
});

describe('majority availability under Dynamo counts only the replicas that store the key', () => {
  test.each([
    { dynamo: { n: 3 } },
    { dynamo: { coordinator: 'outside' as const } },
    { dynamo: { n: 1 } },
  ])(
    'with the settings %o, only the side that has a majority of the key’s replicas is available',
    ({ dynamo }) => {
      const levels = { mode: 'tunable', read: 'QUORUM', write: 'QUORUM', dynamo } as const;
      const { formal, south, north, simulation } = cutOff(levels);
      const [keepers] = simulation.deciders('main', 'wallet', []);
      expect(keepers).toEqual(simulation.replicaHosts('main', 'wallet'));
      const here = keepers!.filter((host) => SOUTH.includes(host)).length;
      const southDecides = here * 2 > keepers!.length;
      expect([south, north]).toEqual(southDecides ? [1, 0] : [0, 1]);
      expect(formal.majority).toEqual({ answered: 12, closed: 12 });
    },
  );
});
