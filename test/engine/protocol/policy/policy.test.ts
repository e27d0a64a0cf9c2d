import { describe, expect, test } from 'vitest';
import {
  ENGINE_REVISION,
  createSimulation,
  resolveScenario,
  evaluateReading,
  activePolicyRuleOf,
} from '../../../../src/engine/internal.ts';
import type { Intervention, Run, Scenario, Simulation } from '../../../../src/engine/internal.ts';
import { evaluateInvariants } from '../../../../src/engine/run/invariants.ts';
import { uniformLatencyFibre, ms } from '../../../../src/engine/scenario/common.ts';
import type {
  PolicyRule,
  PolicySettings,
} from '../../../../src/engine/protocol/policy/settings.ts';

const HOSTS = ['a', 'b', 'c'];
const ONE = { read: 'ONE', write: 'ONE' } as const;
const SILENT: PolicyRule = { id: 'silent', when: { silent: 1 }, ...ONE };
const LATE: PolicyRule = { id: 'late', when: { late: 0.1 }, ...ONE };
const ALONE: PolicyRule = { id: 'alone', when: { silent: 2 }, refuse: true };

/** Three replicas with one client each, all using one key. Host `a` gets 20 requests a second, the others 10. */
const scenarioWith = (policy: PolicySettings, mode: 'cp' | 'tunable'): Scenario => ({
  version: 1,
  name: 'three',
  duration: ms(20_000),
  detectionDelay: ms(50),
  sites: HOSTS.map((id, index) => ({ id, lon: 72 + index, lat: 19 + (index % 2) })),
  fibres: ['ab', 'bc', 'ac'].map((id) => uniformLatencyFibre(id, id[0]!, id[1]!, 4000, 6000)),
  hosts: HOSTS.map((id) => ({ id, site: id })),
  services: { main: { mode, switchable: true, hosts: HOSTS, initial: { k: 0 }, policy } },
  clients: HOSTS.map((id) => ({
    id: `at-${id}`,
    site: id,
    host: id,
    service: 'main',
    access: { kind: 'constant', micros: 500 },
    deadline: ms(45),
    workload: {
      kind: 'open-loop',
      gapMin: ms(id === 'a' ? 50 : 100),
      gapMax: ms(id === 'a' ? 50 : 100),
      start: 0,
      keys: ['k'],
      readShare: 0.7,
      payMin: 1,
      payMax: 999,
      blind: true,
    },
  })),
  cuts: [],
  timeline: [],
  strategies: { none: [{ path: 'services.main.policy.off', value: true }] },
});

const runWith = (
  policy: PolicySettings,
  interventions: Intervention[] = [],
  mode: 'cp' | 'tunable' = 'tunable',
): Run => ({
  scenario: scenarioWith(policy, mode),
  settings: [],
  seed: 1,
  interventions,
  engineRevision: ENGINE_REVISION,
});

function until(seconds: number, run: Run): Simulation {
  const simulation = createSimulation(run);
  simulation.runUntil(ms(seconds * 1000));
  return simulation;
}

/** Lists the policy's rule changes, each formatted as "<time in s> <host> <rule id>". */
const changes = ({ policyChanges }: Simulation): string[] =>
  policyChanges
    .map(({ time, slot, rule }) => `${time / 1e6} ${HOSTS[slot]} ${rule?.id ?? '-'}`)
    .sort();
const isolateC = (at: number): Intervention => ({ kind: 'cut', at: ms(at), fibres: ['ac', 'bc'] });
const rejoinC = (at: number): Intervention => ({ kind: 'heal', at: ms(at), fibres: ['ac', 'bc'] });
const muteC = (at: number): Intervention => ({
  kind: 'block',
  at: ms(at),
  pairs: [
    ['c', 'a'],
    ['c', 'b'],
  ],
});
const outcomesAt = (run: Simulation, host: number, from: number) =>
  new Set(
    run.history
      .filter((one) => one.replica === host && one.invokedAt >= ms(from) && one.outcome)
      .map(({ outcome, why }) => why ?? outcome),
  );

describe('the rules of an adaptive consistency policy', () => {
  test('a replica applies the first policy rule whose condition it observes locally', () => {
    const rules: PolicyRule[] = [
      { id: 'disabled', off: true, refuse: true },
      { id: 'peak', when: { load: 15 }, ...ONE },
      { id: 'busy', hosts: ['a', 'b'], when: { load: 5 }, read: 'ONE' },
    ];
    const run = until(5, runWith({ rules }));
    expect(changes(run)).toEqual(['1 a peak', '1 b busy']);
    const arrived = run.history.filter((one) => one.replica === 0 && one.invokedAt < ms(999));
    expect(run.policyChanges.find(({ slot }) => slot === 0)!.seen).toEqual({
      load: arrived.length,
    });
    const quorums = (host: number, f: string) =>
      new Set(
        run.history
          .filter((one) => one.replica === host && one.op.f === f && one.invokedAt > ms(1000))
          .flatMap(({ reply }) => reply?.answeredBy.length ?? []),
      );
    expect([0, 1, 2].map((host) => [...quorums(host, 'read'), ...quorums(host, 'write')])).toEqual([
      [1, 1],
      [1, 2],
      [2, 2],
    ]);
  });

  test('once a policy rule takes effect at a replica, it stays in effect for at least the `hold` duration', () => {
    const faults = [isolateC(500), rejoinC(1500)];
    const rules = [{ ...SILENT, hosts: ['c'] }];
    expect(changes(until(8, runWith({ rules }, faults)))).toEqual(['1 c silent', '2 c -']);
    expect(changes(until(8, runWith({ rules, hold: ms(5000) }, faults)))).toEqual([
      '1 c silent',
      '6 c -',
    ]);
  });

  test('a policy whose rules never match does not change the operation history', () => {
    const rules: PolicyRule[] = [{ id: 'never', when: { load: 999, late: 1, silent: 2 }, ...ONE }];
    const faults = [isolateC(1500), rejoinC(2500)];
    expect(until(4, runWith({ rules }, faults)).history).toEqual(
      until(4, runWith({ rules, off: true }, faults)).history,
    );
  });

  test('in CP mode, a rule to refuse requests when peers are unresponsive triggers only on the cut-off replica', () => {
    const run = until(6, runWith({ rules: [ALONE] }, [isolateC(2500)], 'cp'));
    expect(changes(run)).toEqual(['3 c alone']);
    expect(run.policyChanges[0]!.seen).toEqual({ silent: [0, 1] });
    expect(outcomesAt(run, 2, 3000)).toEqual(new Set(['policy']));
    expect(outcomesAt(run, 0, 4000)).toEqual(new Set(['ok']));
  });

  test('a policy rule can shrink the Raft voter set once a peer has been unresponsive for the `silentAfter` duration', () => {
    const when = { silent: ['c'], silentAfter: ms(2000) };
    const rules = [{ id: 'shrink', when, members: ['a', 'b'] }];
    const run = until(3.9, runWith({ rules }, [isolateC(1500)], 'cp'));
    expect(run.deciders('main', 'k', ['a', 'b'])).toEqual([HOSTS]);
    run.runUntil(ms(5000));
    expect(run.deciders('main', 'k', ['a', 'b'])).toEqual([['a', 'b']]);
  });

  test('a crash deactivates the replica’s policy rule, and the rules are re-evaluated after its restart', () => {
    const faults: Intervention[] = [
      { kind: 'crash', at: ms(1500), host: 'a' },
      { kind: 'restart', at: ms(2500), host: 'a' },
    ];
    const run = until(4, runWith({ rules: [{ id: 'always', hosts: ['a'], ...ONE }] }, faults));
    expect(changes(run)).toEqual(['1 a always', '1.5 a -', '3.5 a always']);
    expect(evaluateReading({ measure: 'policyChanges' }, run).value).toBe(2);
  });

  test.each(['ap', 'cp'] as const)(
    'the adaptive policy still applies after a switch to the mode %s',
    (mode) => {
      const faults: Intervention[] = [
        { kind: 'switch', at: ms(1200), service: 'main', mode },
        isolateC(2500),
      ];
      expect(outcomesAt(until(5, runWith({ rules: [ALONE] }, faults)), 2, 3500)).toEqual(
        new Set(['policy']),
      );
    },
  );

  test('a cloned simulation makes the same policy changes as the original', () => {
    const run = runWith({ rules: [LATE, SILENT] }, [muteC(1500)]);
    const original = until(1.7, run);
    const clone = original.clone();
    original.runUntil(ms(5000));
    clone.runUntil(ms(5000));
    expect(clone.policyChanges).toEqual(original.policyChanges);
    expect(clone.traceHash()).toBe(until(5, run).traceHash());
  });
});

describe('policy rules that force a takeover (a replica becomes primary without an election)', () => {
  const failover: PolicyRule = {
    id: 'failover',
    hosts: ['c'],
    when: { silent: ['a'], silentAfter: ms(1000) },
    takeover: true,
    delay: ms(1000),
  };
  const withVoters = (members: string[], rules: PolicyRule[], faults: Intervention[]): Run => ({
    ...runWith({ rules, every: ms(100) }, faults, 'cp'),
    settings: [{ path: 'services.main.raft.members', value: members }],
  });
  const leaders = (run: Simulation) =>
    HOSTS.filter((_, slot) => run.facts(slot)?.role === 'leader');

  test('a standby takes over from a crashed primary, and serves requests after the takeover delay', () => {
    const run = until(
      3.9,
      withVoters(['a'], [failover], [{ kind: 'crash', at: ms(2000), host: 'a' }]),
    );
    expect(run.policyChanges).toMatchObject([{ slot: 2, seen: { silent: [0] } }]);
    expect(leaders(run)).toEqual([]);
    run.runUntil(ms(6000));
    expect(leaders(run)).toEqual(['c']);
    expect(outcomesAt(run, 2, 4200)).toEqual(new Set(['ok']));
  });

  test('a standby that takes over from a partitioned primary causes split brain and lost writes', () => {
    const run = until(6, withVoters(['a'], [failover], [isolateC(2000), rejoinC(7000)]));
    expect(leaders(run)).toEqual(['a', 'c']);
    run.runUntil(ms(9000));
    expect(leaders(run)).toEqual(['c']);
    expect(run.measures().lostWrites).not.toEqual([]);
  });

  test('a standby that has already taken over does not take over again when it is cut off a second time', () => {
    const faults = [isolateC(2000), rejoinC(5000), isolateC(6000)];
    expect(outcomesAt(until(9, withVoters(['a'], [failover], faults)), 2, 4200)).toEqual(
      new Set(['ok']),
    );
  });

  test('a primary commits without its synchronous standby only while the standby is unreachable', () => {
    const rules: PolicyRule[] = [
      { id: 'alone', hosts: ['a'], when: { silent: ['c'] }, takeover: true },
      { id: 'together', hosts: ['a'], members: ['a', 'c'] },
    ];
    const run = until(1.9, withVoters(['a'], rules, [isolateC(2000), rejoinC(4000)]));
    const voters = () => run.deciders('main', 'k', ['a']);
    expect(voters()).toEqual([['a', 'c']]);
    run.runUntil(ms(3900));
    expect(voters()).toEqual([['a']]);
    expect(outcomesAt(run, 0, 2600)).toEqual(new Set(['ok']));
    run.runUntil(ms(6000));
    expect(voters()).toEqual([['a', 'c']]);
    expect(run.measures().lostWrites).toEqual([]);
    expect(run.measures().violations).toEqual([]);
  });
});

describe('a policy reacts only to what its replica can observe, not to the actual faults', () => {
  const seenBy = (host: number, fault: Intervention, rules: PolicyRule[]) =>
    until(5, runWith({ rules }, [fault])).policyChanges.filter(({ slot }) => slot === host);

  test('a peer counts as `silent` whether it has crashed, is paused, is partitioned or cannot send', () => {
    const faults: Intervention[] = [
      { kind: 'crash', at: ms(1500), host: 'c' },
      { kind: 'pause', at: ms(1500), host: 'c' },
      isolateC(1500),
      muteC(1500),
    ];
    for (const fault of faults)
      expect(seenBy(0, fault, [SILENT])).toMatchObject([{ time: ms(2000), seen: { silent: [2] } }]);
  });

  test('a link cut triggers no policy rule if it is too brief to detect or traffic is rerouted around it', () => {
    expect(
      changes(until(3, runWith({ rules: [SILENT] }, [isolateC(1900), rejoinC(2100)]))),
    ).toEqual([]);
    expect(seenBy(0, { kind: 'cut', at: ms(1500), fibres: ['ac'] }, [SILENT])).toEqual([]);
  });

  test('a replica that can receive but not send triggers the rule for late replies, but not the rule for silent peers', () => {
    expect(seenBy(2, muteC(1500), [SILENT])).toEqual([]);
    const [change] = seenBy(2, muteC(1500), [SILENT, LATE]);
    expect(change).toMatchObject({ rule: { id: 'late' }, seen: { silent: [] } });
    expect(change!.time).toBeGreaterThan(ms(1750));
  });

  test('wall-clock skew triggers no policy rule', () => {
    const skew: Intervention = { kind: 'skew', at: ms(1200), host: 'a', offset: ms(60_000) };
    expect(seenBy(0, skew, [SILENT, LATE])).toEqual([]);
  });
});

describe('a policy that changes the consistency level of one replica during a run', () => {
  const rules = [{ ...SILENT, hosts: ['c'] }];
  const faults = [isolateC(2500), rejoinC(5500)];

  test('a partitioned replica can read and write once its policy has lowered its consistency level to ONE', () => {
    const run = until(2.9, runWith({ rules }, faults));
    expect(run.abilities('main', 'k', ['c'])).toEqual([{ read: false, write: false }]);
    expect(run.readStatuses('main', 'k')[2]).toBeNull();
    run.runUntil(ms(5000));
    expect(activePolicyRuleOf(run.replicas[2]!.state)).toEqual({ id: 'silent', ...ONE });
    expect(run.abilities('main', 'k', ['c'])).toEqual([{ read: true, write: true }]);
    expect(run.abilities('main', 'k', ['a'])).toEqual([{ read: false, write: false }]);
    expect(run.readStatuses('main', 'k')[2]).toEqual({});
    expect(outcomesAt(run, 2, 3000)).toEqual(new Set(['ok']));
  });

  test('if one replica lowers its level to ONE, even the replicas that still use QUORUM return stale reads', () => {
    const stale = (run: Simulation, filter: object) =>
      evaluateReading({ measure: 'staleReads', ...filter }, run).value;
    const run = until(9, runWith({ rules }, faults));
    expect(stale(run, { to: ms(3000) })).toBe(0);
    expect(stale(run, { host: ['a', 'b'] })).toBeGreaterThan(0);
    expect(stale(run, { from: ms(6500) })).toBe(0);
    expect(run.measures().violations).not.toEqual([]);
    expect(stale(until(9, runWith({ rules, off: true }, faults)), {})).toBe(0);
  });

  test('enabling a policy rule that overrides consistency levels voids the linearizability guarantee', () => {
    const scenario: Scenario = {
      ...scenarioWith(
        { rules: [ALONE, SILENT].map((rule) => ({ ...rule, off: true })) },
        'tunable',
      ),
      invariants: (['linearizable', 'converged'] as const).map((name) => ({
        name,
        guaranteedIn: ['tunable'],
      })),
    };
    const promised = (rule: string) => {
      const settings = [{ path: `services.main.policy.rules.${rule}.off`, value: false }];
      const run = until(0.1, { ...runWith({ rules }), scenario, settings });
      return evaluateInvariants(run, run.measures(), null).map((one) => one.promised);
    };
    expect(promised('alone')).toEqual([true, true]);
    expect(promised('silent')).toEqual([false, true]);
  });
});

describe('metrics that rate the decisions of an adaptive consistency policy', () => {
  const verdicts = (policy: PolicySettings, faults: Intervention[], seconds = 9) => {
    const run = until(seconds, runWith(policy, faults));
    const at = (host: string) =>
      (['needless', 'late', 'blind'] as const).filter(
        (verdict) =>
          evaluateReading({ measure: 'policyVerdicts', verdict, host, strategy: 'none' }, run)
            .value,
      );
    return { a: at('a'), c: at('c') };
  };

  test('a policy is rated `needless` if it reacts to a false alarm, and `blind` if it misses an outage', () => {
    expect(verdicts({ rules: [SILENT] }, [muteC(1500)])).toEqual({ a: ['needless'], c: ['blind'] });
  });

  test('in the first five seconds of a fault, a policy is not yet rated as overreacting to it or as missing it', () => {
    expect(verdicts({ rules: [SILENT] }, [muteC(1500)], 6)).toEqual({ a: [], c: [] });
  });

  test('a policy that checks its rules only every 5 s is rated as reacting late, but one that checks every second is not', () => {
    const rules = [{ ...LATE, hosts: ['c'] }];
    expect(verdicts({ rules }, [muteC(1500)])).toEqual({ a: [], c: [] });
    expect(verdicts({ rules, every: ms(5000) }, [muteC(1500)])).toEqual({ a: [], c: ['late'] });
  });

  test('a replica’s third change of policy rule within 10 s counts as an oscillation', () => {
    const faults = [isolateC(500), rejoinC(1500), isolateC(2500), rejoinC(3500), isolateC(15_500)];
    const run = until(17, runWith({ rules: [SILENT] }, faults));
    expect(evaluateReading({ measure: 'policyChanges', host: 'c' }, run).value).toBe(5);
    expect(evaluateReading({ measure: 'policyOscillations', host: 'c' }, run).value).toBe(2);
  });
});

describe('validation of adaptive policy settings', () => {
  const problemOf = (run: Run) => {
    const resolved = resolveScenario(run);
    return resolved.ok ? null : resolved.problem;
  };

  test.each<[PolicyRule, 'cp' | 'tunable', string, object]>([
    [SILENT, 'cp', 'read', { parameters: { how: 'no-levels', with: 'services.main.mode' } }],
    [{ id: 'x', members: ['a'] }, 'tunable', 'members', { parameters: { how: 'no-voters' } }],
    [{ id: 'x', write: 'SERIAL' }, 'tunable', 'write', { parameters: { how: 'serial-policy' } }],
    [{ id: 'x', write: 4 }, 'tunable', 'write', { kind: 'too-many-copies' }],
    [{ id: 'x', hosts: ['d'] }, 'tunable', 'hosts.0', { kind: 'unknown-reference' }],
    [{ id: 'x', when: { silent: 3 } }, 'cp', 'when.silent', { kind: 'out-of-range' }],
    [{ id: 'x', when: { silentAfter: ms(500) } }, 'cp', 'when.silent', { kind: 'missing' }],
    [{ id: 'x', when: { late: 10 } }, 'cp', 'when.late', { kind: 'out-of-range' }],
    [{ id: 'x', takeover: true }, 'tunable', 'takeover', { parameters: { how: 'no-voters' } }],
    [{ id: 'x', delay: 5 }, 'cp', 'takeover', { kind: 'missing' }],
    [ALONE, 'cp', 'id', { kind: 'duplicate' }],
  ])(
    'validation rejects an invalid policy rule and names the field at fault: %j in %s mode',
    (rule, mode, field, problem) => {
      expect(problemOf(runWith({ rules: [ALONE, rule] }, [], mode))).toMatchObject({
        path: `services.main.policy.rules.1.${field}`,
        ...problem,
      });
    },
  );

  test('a mid-run switch to Raft is invalid if a policy rule overrides consistency levels', () => {
    const toRaft: Intervention = { kind: 'switch', at: ms(500), service: 'main', mode: 'cp' };
    expect(problemOf(runWith({ rules: [SILENT] }, [toRaft]))?.parameters['how']).toBe('no-levels');
    expect(createSimulation(runWith({ rules: [SILENT] })).intervene(toRaft)).not.toBeNull();
    expect(problemOf(runWith({ rules: [{ ...SILENT, off: true }] }, [toRaft]))).toBeNull();
  });
});
