import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createSimulation, toUniqueMessageSelector } from '../../../src/engine/internal.ts';
import type {
  Flight,
  Intervention,
  MessageAction,
  Mode,
  Run,
  Simulation,
} from '../../../src/engine/internal.ts';
import type { CloneableObserver } from '../../../src/engine/kernel/ports.ts';
import { messagesInFlight } from '../../../src/engine/simulation/message-name.ts';
import { generateSwarmRun } from '../../../src/tools/model/swarm/draw.ts';
import { DEFAULT_PROFILE } from '../../../src/engine/bugs/profile.ts';
import { decodeLink, encodeLink, LINK_DEFAULTS } from '../../../src/formats/link/link.ts';
import { ms, pay, runOf, simulated, SECOND } from '../runs.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';

const PAID_AT = 5 * SECOND;
const PAYMENT = pay(PAID_AT, 'asha', 100);
const ASHA = { client: 'asha', operation: 0 };
const TIMED_OUT = { outcome: 'unknown', why: 'timed-out' };

type MessageAct = Extract<Intervention, { kind: 'message' }>;
const ANSWER = { class: 'answer', serves: ASHA } as const;
const REQUEST = { class: 'request', serves: ASHA } as const;

const act = (at: number, action: MessageAction, message: MessageAct['message']): MessageAct => ({
  kind: 'message',
  at,
  action,
  message,
});

function interveneOnMessage(
  simulation: Simulation,
  action: MessageAction,
  kind: string,
  ends?: string,
): MessageAct {
  const { hosts } = Object.values(simulation.scenario.services)[0]!;
  for (let at = simulation.now; ; at += ms(1)) {
    simulation.runUntil(at);
    const all = messagesInFlight(simulation);
    const flight = simulation.flights(0).find((one) => {
      const between = `${hosts[one.from] ?? ''}>${hosts[one.to] ?? ''}`;
      return one.serves !== 0 && one.kind === kind && (ends === undefined || ends === between);
    });
    const message = all.find(({ id }) => id === flight?.id);
    if (!message) continue;
    const made = act(at + 1, action, toUniqueMessageSelector(simulation.scenario, message, all));
    expect(simulation.intervene(made)).toBeNull();
    simulation.runUntil(made.at);
    return made;
  }
}

const firstOperation = ({ manualOperations: [first] }: Simulation) => first!;
const balances = (simulation: Simulation): number[] =>
  simulation.replicas.map(({ slot }) => simulation.held(slot, 'wallet')!.data!);

describe.each<Mode>(['cp', 'ap'])(
  'interventions on a single in-flight message (such as dropping it) in %s mode',
  (mode) => {
    const begun = (): Simulation => simulated({ mode, interventions: [PAYMENT] }, PAID_AT);

    test('dropping the reply makes the payment time out, although it was applied', () => {
      const simulation = begun();
      const made = interveneOnMessage(simulation, 'drop', 'reply');
      expect(made.message).toEqual(ANSWER);
      simulation.runUntil(PAID_AT + 3 * SECOND);
      expect(firstOperation(simulation)).toMatchObject(TIMED_OUT);
      expect(new Set(balances(simulation))).toEqual(new Set([500]));
    });

    test('dropping a payment request makes the payment time out without being applied', () => {
      const simulation = begun();
      expect(interveneOnMessage(simulation, 'drop', 'request').message).toEqual(REQUEST);
      simulation.runUntil(PAID_AT + 3 * SECOND);
      expect(firstOperation(simulation)).toMatchObject(TIMED_OUT);
      expect(new Set(balances(simulation))).toEqual(new Set([600]));
    });

    test('a duplicated request is applied once', () => {
      const simulation = begun();
      interveneOnMessage(simulation, 'double', 'request');
      simulation.runUntil(PAID_AT + 3 * SECOND);
      expect(firstOperation(simulation).outcome).toBe('ok');
      expect(new Set(balances(simulation))).toEqual(new Set([500]));
      const came = simulation.messages;
      const once = simulated({ mode, interventions: [PAYMENT] }, PAID_AT + 3 * SECOND);
      expect(came.delivered).toBeGreaterThan(once.messages.delivered);
    });

    test('a duplicated request is applied twice when deduplication is disabled by a bug', () => {
      const bug = mode === 'cp' ? 'no-dedupe' : 'retry-without-dedupe';
      const path = `services.main.${mode === 'cp' ? 'raft' : 'dynamo'}.bug`;
      const run = runOf({ mode, interventions: [PAYMENT], settings: [{ path, value: bug }] });
      const simulation = simulated(run, PAID_AT);
      interveneOnMessage(simulation, 'double', 'request');
      simulation.runUntil(PAID_AT + 3 * SECOND);
      expect(balances(simulation)).toContain(400);
    });

    test('an operation still succeeds if its reply is duplicated', () => {
      const simulation = begun();
      interveneOnMessage(simulation, 'double', 'reply');
      simulation.runUntil(PAID_AT + 3 * SECOND);
      expect(firstOperation(simulation).outcome).toBe('ok');
    });

    test('a held reply is delivered only when it is released', () => {
      const simulation = begun();
      const { message } = interveneOnMessage(simulation, 'hold', 'reply');
      simulation.runUntil(PAID_AT + 0.7 * SECOND);
      expect(firstOperation(simulation).outcome).toBeNull();
      expect(Object.values(simulation.faults.messages!.held)).toEqual([message]);
      const again = act(simulation.now + 1, 'hold', message);
      expect(simulation.intervene(again)).toEqual({ kind: 'changes-nothing' });
      expect(simulation.intervene({ ...again, action: 'release' })).toBeNull();
      simulation.runUntil(again.at);
      expect(firstOperation(simulation)).toMatchObject({ outcome: 'ok', finishedAt: again.at });
      expect(simulation.faults.messages).toBeUndefined();
    });

    test('a message that is held for a set duration is released automatically', () => {
      const simulation = begun();
      const all = messagesInFlight(simulation);
      const request = all.find(({ from }) => from === -1)!;
      const hold = act(
        PAID_AT + 1,
        'hold',
        toUniqueMessageSelector(simulation.scenario, request, all),
      );
      expect(simulation.intervene({ ...hold, duration: ms(300) })).toBeNull();
      simulation.runUntil(hold.at + ms(300) - 1);
      expect(balances(simulation)).not.toContain(500);
      simulation.runUntil(PAID_AT + 0.9 * SECOND);
      expect(firstOperation(simulation).outcome).toBe('ok');
    });
  },
);

test('when the hold on a dropped message expires, it does not release another held message', () => {
  const copy: MessageAct['message'] = { class: 'copy', between: ['bkc', 'worli'], serves: ASHA };
  const interventions = [
    PAYMENT,
    { ...act(PAID_AT + 1, 'hold', copy), duration: ms(40) },
    act(PAID_AT + ms(60), 'drop', copy),
    // Hold the leader's retransmission of the dropped message.
    act(PAID_AT + ms(61), 'hold', copy),
  ];
  const simulation = simulated({ mode: 'cp', interventions }, PAID_AT + 3 * SECOND);
  expect(Object.values(simulation.faults.messages!.held)).toEqual([copy]);
});

test('a Raft write commits everywhere despite dropped, duplicated and held AppendEntries', () => {
  const simulation = simulated({ mode: 'cp', interventions: [PAYMENT] }, PAID_AT);
  const { message } = interveneOnMessage(simulation, 'drop', 'append-entries', 'bkc>worli');
  expect(message).toEqual({ class: 'copy', between: ['bkc', 'worli'], serves: ASHA });
  interveneOnMessage(simulation, 'double', 'append-entries', 'bkc>andheri');
  interveneOnMessage(simulation, 'hold', 'append-entries', 'bkc>vashi');
  simulation.runUntil(PAID_AT + 3 * SECOND);
  expect(firstOperation(simulation).outcome).toBe('ok');
  expect(new Set(balances(simulation))).toEqual(new Set([500]));
});

test('a message sent before a mode switch is discarded, and so is its duplicate', () => {
  const flights: Flight[] = [];
  const observer: CloneableObserver = {
    clone: () => observer,
    died: (flight) => void flights.push(flight),
    delivered: (flight) => void flights.push(flight),
  };
  const run = runOf({ mode: 'ap', interventions: [PAYMENT] });
  const simulation = createSimulation(run, { observers: () => [observer] });
  const copies = (): Flight[] =>
    simulation.flights(0).filter(({ kind, status }) => kind === 'copy' && status === 'flying');
  while (copies().length === 0) simulation.runUntil(simulation.now + ms(1));
  const all = messagesInFlight(simulation);
  const copy = all.find(({ id }) => id === copies()[0]!.id)!;
  const message = toUniqueMessageSelector(simulation.scenario, copy, all);
  const at = simulation.now + 1;
  simulation.intervene({ kind: 'switch', at, service: 'main', mode: 'cp' });
  simulation.runUntil(at);
  expect(simulation.intervene(act(at + 1, 'double', message))).toBeNull();
  simulation.runUntil(at + 2 * SECOND);
  const ended = flights.filter(({ kind, sentAt }) => kind === 'copy' && sentAt >= PAID_AT);
  expect(new Set(ended.map(({ death }) => death?.why))).toEqual(new Set(['switch']));
});

describe('an intervention that drops one message, when replayed in the other consistency mode', () => {
  function again(mode: Mode, kind: string, ends?: string): Simulation {
    const simulation = simulated({ mode, interventions: [PAYMENT] }, PAID_AT);
    interveneOnMessage(simulation, 'drop', kind, ends);
    const run: Run = { ...simulation.run, mode: mode === 'cp' ? 'ap' : 'cp' };
    return simulated(run, PAID_AT + 3 * SECOND);
  }

  test('an intervention that drops a reply under AP also drops it under CP, where the reply is sent later', () => {
    const cautious = again('ap', 'reply');
    expect(firstOperation(cautious)).toMatchObject(TIMED_OUT);
    expect(new Set(balances(cautious))).toEqual(new Set([500]));
    expect(cautious.faults.messages).toBeUndefined();
  });

  test('a drop recorded under CP has no effect under AP, where the reply arrives before the time of the drop', () => {
    const quick = again('cp', 'reply');
    expect(firstOperation(quick).outcome).toBe('ok');
    const interventions = quick.run.interventions.filter(({ kind }) => kind === 'message');
    expect(quick.faults.messages).toEqual({ held: {}, inVain: interventions.map(({ at }) => at) });
  });

  test('dropping a request forwarded to the Raft leader has no effect when the run is replayed in leaderless AP mode', () => {
    const quick = again('cp', 'forward');
    expect(firstOperation(quick).outcome).toBe('ok');
    expect(quick.faults.messages?.inVain).toHaveLength(1);
  });
});

const ACTIONS: readonly MessageAction[] = ['drop', 'double', 'hold', 'release'];
const RUNS = sized(12, 200);

test('a run with random message interventions has the same hash when cloned or replayed from its share link', async () => {
  const moment = fc.record({
    after: fc.integer({ min: 1, max: 3 * SECOND }),
    which: fc.nat(),
    deed: fc.constantFrom(...ACTIONS),
    lasts: fc.option(fc.integer({ min: 1, max: SECOND }), { nil: undefined }),
  });
  const drawn = fc.record({ seed: fc.nat(100_000), moments: fc.array(moment, { minLength: 3 }) });
  await forAll(RUNS, drawn, ({ seed, moments }) => {
    const simulation = createSimulation(generateSwarmRun(seed, DEFAULT_PROFILE));
    for (const { after, which, deed: action, lasts } of moments) {
      simulation.runUntil(simulation.now + after);
      const all = messagesInFlight(simulation);
      const message = all[which % Math.max(1, all.length)];
      if (!message) continue;
      const made = act(
        simulation.now + 1,
        action,
        toUniqueMessageSelector(simulation.scenario, message, all),
      );
      const duration = action === 'hold' && lasts !== undefined ? { duration: lasts } : {};
      const refusal = simulation.intervene({ ...made, ...duration });
      if (action === 'drop' || action === 'double') expect(refusal).toBeNull();
    }
    const fork = simulation.clone();
    const end = simulation.now + 2 * SECOND;
    simulation.runUntil(end);
    const hash = simulation.traceHash();
    const link = encodeLink({
      ...LINK_DEFAULTS,
      run: simulation.run,
      playhead: end,
      prefixHash: 0,
    });
    const read = link.ok ? decodeLink(link.value) : link;
    if (!read.ok) throw new Error(read.problem.kind);
    expect(read.value.run.interventions).toEqual(simulation.run.interventions);
    expect(simulated(read.value.run, end).traceHash()).toBe(hash);
    fork.runUntil(end);
    expect(fork.traceHash()).toBe(hash);
  });
});

test('an intervention at the instant when a timed hold ends replays as it was played', () => {
  const simulation = simulated({ mode: 'cp', interventions: [PAYMENT] }, PAID_AT);
  expect(simulation.intervene({ ...act(PAID_AT + 1, 'hold', REQUEST), duration: 7 })).toBeNull();
  simulation.runUntil(PAID_AT + 7);
  expect(simulation.intervene(act(PAID_AT + 8, 'drop', REQUEST))).toBeNull();
  simulation.runUntil(PAID_AT + SECOND);
  expect(simulated(simulation.run, simulation.now).traceHash()).toBe(simulation.traceHash());
});
