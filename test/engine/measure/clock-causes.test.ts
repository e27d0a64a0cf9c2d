import { describe, expect, test } from 'vitest';
import type { Intervention, Scenario, ServiceSettings } from '../../../src/engine/internal.ts';
import type { RaftScenarioSettings } from '../../../src/engine/protocol/raft/settings-schema.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { check, ms, pay, simulated, SECOND } from '../runs.ts';

const SITES = ['worli', 'bkc', 'vashi'];

interface Clocks {
  readonly drifts?: readonly number[];
  readonly offsets?: readonly number[];
  readonly service: Partial<ServiceSettings>;
  readonly acts: readonly Intervention[];
}

function measured({ drifts = [], offsets = [], service, acts }: Clocks) {
  const fibre = (a: string, b: string) =>
    ({ id: `${a}-${b}`, a, b, latency: { kind: 'constant', micros: ms(5) } }) as const;
  const scenario: Scenario = {
    ...mumbai,
    name: 'clocks',
    sites: mumbai.sites.filter(({ id }) => SITES.includes(id)),
    fibres: [fibre('worli', 'bkc'), fibre('worli', 'vashi'), fibre('bkc', 'vashi')],
    hosts: SITES.map((id, i) => ({
      id,
      site: id,
      clockDrift: drifts[i] ?? 0,
      clockOffset: offsets[i] ?? 0,
    })),
    services: { main: { mode: 'cp', hosts: SITES, initial: { wallet: 600 }, ...service } },
    clients: ['asha', 'ravi'].map((id, i) => ({
      ...mumbai.clients[0]!,
      id,
      site: SITES[i]!,
      host: SITES[i]!,
    })),
    cuts: [],
    timeline: acts.toSorted((a, b) => a.at - b.at),
  };
  return simulated({ scenario }, ms(12_000)).measures();
}

describe('stale reads caused by clock errors when Raft serves reads under a lease', () => {
  const ALONE = ['worli-bkc', 'worli-vashi'];
  /** The leader is isolated at 3 s. One client pays at the new leader, then another reads at the old one. */
  const read = (raft: RaftScenarioSettings, drifts: readonly number[], more: Intervention[] = []) =>
    measured({
      drifts,
      service: {
        raft: {
          reads: 'lease',
          electionTimeoutMin: SECOND,
          electionTimeoutMax: 1.05 * SECOND,
          start: { worli: { elapsed: 0.99 * SECOND } },
          ...raft,
        },
      },
      acts: [
        { kind: 'cut', at: ms(3000), fibres: ALONE },
        pay(ms(4200), 'ravi', 100),
        check(ms(4350), 'asha'),
        { kind: 'heal', at: ms(6000), fibres: ALONE },
        ...more,
      ],
    });
  const SLOW_LEADER = [-400_000, 0, 0];

  test.each([
    ['the leader’s clock is slow', SLOW_LEADER],
    ['the followers’ clocks are fast', [0, 500_000, 450_000]],
  ])(
    'stale reads are attributed to clock skew when a clock drifts beyond the configured bound: %s',
    (_, drifts) => {
      const shift =
        drifts === SLOW_LEADER ? [] : [pay(ms(3780), 'ravi', 1), check(ms(3870), 'asha')];
      const { violations } = read({}, drifts, shift);
      expect(violations.length).toBeGreaterThan(0);
      for (const { cause } of violations) {
        expect(cause).toMatchObject({ kind: 'skew', lease: true, replica: 0 });
      }
    },
  );

  test('clock drift within the lease’s bound causes no stale read, except with the bug `lease-with-drifting-clock`', () => {
    const wide = { driftBound: 400_000 };
    expect(read(wide, SLOW_LEADER).verdict).toBe('ok');
    const { violations } = read({ ...wide, bug: 'lease-with-drifting-clock' }, SLOW_LEADER);
    expect(violations.map(({ cause }) => cause.kind)).toEqual(['bug']);
  });

  test('when a leader skips ReadIndex, the stale read is attributed to a bug, even if the leader’s clock drifts', () => {
    const { violations } = read({ bug: 'read-without-read-index' }, SLOW_LEADER);
    expect(violations.map(({ cause }) => cause.kind)).toEqual(['bug']);
  });

  test('clock offsets, unlike drift, cause no violation', () => {
    const skew = (host: string, offset: number): Intervention => ({
      kind: 'skew',
      at: ms(2900),
      host,
      offset,
    });
    const skews = [skew('worli', -ms(5000)), skew('bkc', ms(5000))];
    expect(read({}, [0, 0, 0], skews).verdict).toBe('ok');
  });
});

describe('last-writer-wins with correct and with skewed clocks', () => {
  const BLIND: Partial<ServiceSettings> = {
    mode: 'tunable',
    read: 'QUORUM',
    write: 'QUORUM',
    dynamo: { timestampSource: 'client' },
  };
  const asked = [
    pay(ms(4000), 'ravi', 100),
    check(ms(4500), 'ravi'),
    pay(ms(5000), 'asha', 50),
    check(ms(6000), 'asha'),
    check(ms(7000), 'ravi'),
  ];

  test.each([
    ['10 s behind', { offsets: [-ms(10_000)] }],
    ['running slow', { drifts: [-500_000] }],
    ['running fast', { drifts: [0, 500_000, 500_000] }],
  ])(
    'a clock that is %s causes violations and lost writes, and both are attributed to clock skew',
    (_, clocks) => {
      const { violations, lostWrites } = measured({ ...clocks, service: BLIND, acts: asked });
      expect(violations.length).toBeGreaterThan(0);
      expect(new Set(violations.map(({ cause }) => cause.kind))).toEqual(new Set(['skew']));
      expect(new Set(lostWrites.map(({ cause }) => cause))).toEqual(new Set(['skew']));
    },
  );

  test('loses no write when the clocks are correct', () => {
    expect(measured({ service: BLIND, acts: asked })).toMatchObject({
      verdict: 'ok',
      lostWrites: [],
    });
  });
});
