import { describe, expect, test } from 'vitest';
import type { Intervention, Run, Scenario } from '../../../../src/library.ts';
import { evaluateReading } from '../../../../src/engine/reading/evaluate.ts';
import type { Reading } from '../../../../src/engine/reading/types.ts';
import { parseScenario } from '../../../../src/engine/scenario/schema.ts';
import { resolveScenario } from '../../../../src/engine/run/resolve.ts';
import type { ServiceSettings } from '../../../../src/engine/scenario/types.ts';
import { ms, outcomes, runOf, simulated } from '../../runs.ts';
import { HOSTS, pays, triangle } from '../../small.ts';
import { openLoop } from '../../scenarios.ts';

function ran(
  scenario: Scenario,
  until: number,
  interventions: Intervention[] = [],
  more: Partial<Run> = {},
) {
  const run = simulated({ scenario, interventions, ...more }, ms(until));
  return Object.assign(run, { read: (reading: Reading) => evaluateReading(reading, run).value });
}

/** Builds a scenario whose clients time out after 500 ms and retry after 1 s, then after 2 s. */
function retrying(id: 'same' | 'new', service: Partial<ServiceSettings> = {}): Scenario {
  const scenario = triangle({
    mode: 'cp',
    retry: { backoff: [ms(1000), ms(2000)], id },
    ...service,
  });
  return {
    ...scenario,
    clients: scenario.clients.map((client) => ({ ...client, deadline: ms(500) })),
  };
}

const dropAnswer: Intervention = {
  kind: 'message',
  at: ms(2000) + 1,
  action: 'drop',
  message: { class: 'answer', serves: { client: 'north', operation: 0 } },
};
const crash = (at: number): Intervention => ({ kind: 'crash', at: ms(at), host: 'north' });
const rate = (at: number, value: number): Intervention => ({
  kind: 'set',
  at: ms(at),
  path: 'waitingRoom.rate',
  value,
});

/** A scenario with `clients` background clients, each paying ₹1 every `gap` ms from 2 s until `end`. */
function crowded(
  clients: number,
  gap: number,
  end: number,
  service: Partial<ServiceSettings>,
  more: Partial<Scenario> = {},
): Scenario {
  const scenario = triangle({ mode: 'cp', initial: { stock: 100_000 }, ...service }, more);
  const workload = openLoop(ms(gap), ms(gap), {
    start: ms(2000),
    end: ms(end + 1) - 1,
    keys: ['stock'],
  });
  const crowd = Array.from({ length: clients }, (_, i) => ({
    ...scenario.clients[i % 3]!,
    id: `crowd-${i}`,
    deadline: ms(400),
    workload,
  }));
  return { ...scenario, clients: [...scenario.clients, ...crowd] };
}

describe('client retries', () => {
  test.each(['cp', 'ap'] as const)(
    'under %s, a payment retried after a lost reply is debited twice only if the retry has a new request id',
    (mode) => {
      const [same, fresh] = (['same', 'new'] as const).map((id) =>
        ran(retrying(id, { mode }), 6000, [pays(2000, 'north', 100), dropAnswer]),
      );
      expect([outcomes(same!), same!.read({ measure: 'stored' })]).toEqual([['ok'], 800]);
      expect([outcomes(fresh!), fresh!.read({ measure: 'stored' })]).toEqual([
        ['unknown', 'ok'],
        700,
      ]);
      expect(same!.measures().violations).toEqual([]);
    },
  );

  test('the `repeatedDebits` metric counts a second debit caused by a retry, but not a new payment of the same amount', () => {
    const ledger = retrying('new', { keys: { stock: { kind: 'ledger' } } });
    const run = ran(ledger, 7000, [pays(2000, 'north', 100), dropAnswer, pays(6000, 'north', 100)]);
    expect(evaluateReading({ measure: 'repeatedDebits' }, run).operations).toEqual([
      run.history[1]!.id,
    ]);
    expect([true, false].map((retried) => run.read({ measure: 'requests', retried }))).toEqual([
      2, 1,
    ]);
    expect(run.read({ measure: 'completionTime', since: ms(6000) })).toBe(
      (run.history[2]!.finishedAt - ms(6000)) / 1000,
    );
  });

  test('a client waits within 20 % of each delay in the backoff schedule, and stops after the last retry', () => {
    const { history } = ran(retrying('new'), 20_000, [crash(1000), pays(2000, 'north', 1)]);
    expect(history.map(({ why }) => why)).toEqual(Array(3).fill('replica-down'));
    for (const i of [1, 2]) {
      const pause = history[i]!.invokedAt - history[i - 1]!.finishedAt;
      expect(Math.abs(pause / ms(1000 * i) - 1)).toBeLessThanOrEqual(0.2);
      expect(pause).not.toBe(ms(1000 * i));
    }
  });

  test('a retried operation counts as failed only if every attempt was rejected', () => {
    const paid = pays(2000, 'north', 1);
    expect(outcomes(ran(retrying('same'), 9000, [crash(1000), paid]))).toEqual(['failed']);
    expect(outcomes(ran(retrying('same'), 9000, [paid, dropAnswer, crash(2600)]))).toEqual([
      'unknown',
    ]);
  });

  test('a payment declined for insufficient funds is not retried', () => {
    expect(outcomes(ran(retrying('new'), 9000, [pays(2000, 'north', 901)]))).toEqual(['declined']);
  });

  test.each(['same', 'new'] as const)(
    'a client starts no other request while it waits to retry (retrying with the %s request id)',
    (id) => {
      const run = ran(retrying(id), 2500, [crash(1000), pays(2000, 'north', 1)]);
      expect(run.congestion.retrying).toEqual([0]);
      expect(run.intervene(pays(2600, 'north', 1))).toEqual({ kind: 'changes-nothing' });
    },
  );

  test('under overload, retries that reuse the request id debit each successful payment exactly once', () => {
    const retry = { backoff: [100, 400, 800, 1600, 3200].map(ms), id: 'same' as const };
    const run = ran(crowded(90, 500, 2499, { serviceMicros: ms(10), retry }), 15_000);
    expect(run.read({ measure: 'requests', retried: true })).toBeGreaterThan(30);
    expect(run.read({ measure: 'ok' })).toBe(90);
    expect(run.read({ measure: 'stored' })).toBe(100_000 - 90);
    expect(run.measures().violations).toEqual([]);
  });
});

describe('the waiting room, which queues requests and admits them at a fixed rate', () => {
  const room = { waitingRoom: { rate: 20 } };

  test('admits requests at its configured rate, in arrival order, and loses none', () => {
    const free = ran(crowded(30, 500, 3999, {}), 9000);
    const run = ran(crowded(30, 500, 3999, {}, room), 4000);
    expect(run.history.length + run.read({ measure: 'waiting' })!).toBe(120);
    expect(run.congestion.waiting).toBeGreaterThan(70);
    run.runUntil(ms(9000));
    expect(run.history.map(({ id }) => id)).toEqual(free.history.map(({ id }) => id));
    const gaps = run.history
      .slice(1)
      .map(({ invokedAt }, i) => invokedAt - run.history[i]!.invokedAt);
    expect(Math.min(...gaps)).toBe(ms(50));
    expect(new Set(gaps.slice(10))).toEqual(new Set([ms(50)]));
    expect(run.read({ measure: 'availability' })).toBe(1);
  });

  test('can be turned on mid-run, and is turned off by a rate of 0', () => {
    const run = ran(
      crowded(30, 500, 5999, {}, { timeline: [rate(3000, 10), rate(5000, 0)] }),
      4999,
    );
    expect(run.read({ measure: 'requests', to: ms(3000) })).toBe(60);
    expect(run.read({ measure: 'requests', from: ms(3000) })).toBe(20);
    run.runUntil(ms(7000));
    expect([run.congestion.waiting, run.read({ measure: 'ok' })]).toEqual([0, 240]);
    expect(run.intervene(rate(8000, 0))).toEqual({ kind: 'changes-nothing' });
  });

  test('a client’s request waits its turn, and its timeout starts only when it is admitted', () => {
    const scenario = crowded(60, 500, 2499, {}, room);
    scenario.clients[0]!.deadline = ms(100);
    const [paid] = ran(scenario, 9000, [pays(2500, 'north', 5)]).manualOperations;
    expect(paid).toMatchObject({ outcome: 'ok', invokedAt: ms(2500) });
    expect(paid!.finishedAt).toBeGreaterThan(ms(5000));
  });

  test('does not admit a client’s next request while its previous request is awaiting a reply', () => {
    const paused: Intervention = { kind: 'pause', at: ms(1000), host: 'north' };
    const run = ran(crowded(3, 100, 3000, { mode: 'ap' }, { waitingRoom: { rate: 1000 } }), 3100, [
      paused,
    ]);
    expect(run.congestion.waiting).toBeGreaterThan(0);
    expect(run.read({ measure: 'ok' })).toBe(20);
  });

  test.each(['same', 'new'] as const)(
    'a cloned simulation continues exactly like the original when clients retry (request id on retry: %s)',
    (id) => {
      const service = { serviceMicros: ms(10), retry: { backoff: [ms(200), ms(400)], id } };
      const hosts = HOSTS.map((host) => ({
        id: host,
        site: host,
        queue: 4,
        queueCounts: 'requests' as const,
      }));
      const scenario = crowded(60, 500, 4000, service, { hosts, waitingRoom: { rate: 80 } });
      const run = ran(scenario, 3000);
      expect(Math.min(run.congestion.waiting, run.congestion.retrying.length)).toBeGreaterThan(0);
      const clone = run.clone();
      const whole = ran(scenario, 8000);
      for (const each of [run, clone]) {
        each.runUntil(ms(8000));
        expect([each.traceHash(), each.congestion]).toEqual([whole.traceHash(), whole.congestion]);
      }
    },
  );
});

test('overload causes rejections instead of timeouts if a host’s queue limit applies only to client requests', () => {
  const [inputs, requests] = (['inputs', 'requests'] as const).map((queueCounts) => {
    const hosts = HOSTS.map((id) => ({ id, site: id, queue: 2, queueCounts }));
    return ran(crowded(60, 500, 8000, { serviceMicros: ms(8) }, { hosts }), 10_000);
  });
  const untold = (run: typeof inputs) => run!.read({ measure: 'requests', outcome: 'unknown' });
  expect(untold(inputs)).toBeGreaterThan(10);
  expect(untold(requests)).toBe(0);
  const refused = requests!.congestion.rejections.reduce((sum, { count }) => sum + count, 0);
  expect(refused).toBeGreaterThan(300);
  expect(refused).toBe(requests!.read({ measure: 'requests', reason: 'overload' }));
});

describe('validation of scenario settings', () => {
  test.each([
    [{ waitingRoom: { rate: -1 } }, 'waitingRoom.rate'],
    [{ timeline: [rate(1, 2.5)] }, 'timeline.0.value'],
    [{ timeline: [rate(1, 100_001)] }, 'timeline.0.value'],
    [triangle({ retry: { backoff: [5], id: 'same' } }), 'services.main.retry.backoff.0'],
    [triangle({ retry: { backoff: [], id: 'other' as never } }), 'services.main.retry.id'],
  ])(
    'rejects an invalid retry or waiting room setting and names the field, case %#',
    (more, path) => {
      expect(parseScenario({ ...triangle({}), ...more })).toMatchObject({ problem: { path } });
    },
  );

  test('a wildcard (*) setting path applies to every matching client, and is rejected if none matches', () => {
    const under = (path: string) =>
      resolveScenario(
        runOf({ scenario: crowded(2, 500, 3000, {}), settings: [{ path, value: 7000 }] }),
      );
    const set = under('clients.crowd-*.deadline');
    expect(set.ok && set.value.clients.map(({ deadline }) => deadline === 7000)).toEqual([
      false,
      false,
      false,
      true,
      true,
    ]);
    expect(under('clients.nobody-*.deadline')).toMatchObject({
      problem: { kind: 'unknown-reference' },
    });
  });
});
