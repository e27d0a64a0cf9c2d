// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Kernel } from '../../../src/engine/kernel/kernel.ts';
import { Timers } from '../../../src/engine/kernel/timers.ts';
import { Replica } from '../../../src/engine/kernel/replica.ts';
import { FibreNetwork } from '../../../src/engine/network/fibre-network.ts';
import {
  at,
  crash,
  cut,
  idle,
  lines,
  record,
  restart,
  runKernel,
  ScriptedClients,
  scriptedProtocol,
  sender,
  startKernel,
} from './harness.ts';
import type { ReplicaScript } from './harness.ts';
import { forAll } from '../../for-all.ts';

const DISK = { kind: 'constant', micros: 500 } as const;

test('replicas start in id order at time 0 and see their host’s clock offset', () => {
  const clocks: number[] = [];
  const act: ReplicaScript = (state, input) => void clocks.push(state.self, input.now);
  expect(lines({ acts: [act, act], clockOffset: -70 })).toEqual([
    '0 0 steps started',
    '0 1 steps started',
  ]);
  expect(clocks).toEqual([0, -70, 1, -70]);
});

test('a disk sync delays the messages sent after a journal write, but not timers or inputs', () => {
  const first = at({
    100: (_state, _input, out) => {
      out.send(1, record('before'));
      out.persist(record('r'));
      out.send(1, record('after'));
      out.setTimer('soon', 10, 10);
      out.note(record('wrote'));
    },
    300: (_state, _input, out) => out.send(1, record('later')),
  });
  const act: ReplicaScript = (state, input, out) => {
    if (input.kind !== 'timeout' || input.timer !== 'soon') first(state, input, out);
  };
  expect(lines({ acts: [act, idle], disk: DISK }).slice(2)).toEqual([
    '100 0 steps timeout at/100',
    '100 0 sends before to 1',
    '100 0 notes wrote',
    '110 0 steps timeout soon',
    '300 0 steps timeout at/300',
    '600 0 sends after to 1',
    '600 0 sends later to 1',
    '1100 1 gets before from 0',
    '1100 1 steps deliver',
    '1600 1 gets after from 0',
    '1600 1 steps deliver',
    '1600 1 gets later from 0',
    '1600 1 steps deliver',
  ]);
  // Without a disk, all effects apply immediately, in the order emitted.
  expect(lines({ acts: [act, idle] }).slice(3, 6)).toEqual([
    '100 0 sends before to 1',
    '100 0 sends after to 1',
    '100 0 notes wrote',
  ]);
});

test('a reply to a client waits for the disk sync, like any other message', () => {
  const act: ReplicaScript = (_state, input, out) => {
    if (input.kind !== 'invoke') return;
    out.persist(record('r'));
    out.respond(input.request.id, { outcome: 'ok', answeredBy: [0] });
  };
  const { clients } = runKernel(10_000, {
    acts: [act],
    disk: DISK,
    clientSites: [0],
    interventions: [{ kind: 'invoke', at: 100, client: 0, request: { slot: 0, id: 5 } }],
  });
  expect(clients.lines.at(-1)).toBe('620 0 hears ok  to 5');
});

test('one disk sync covers all journal records appended before it started', () => {
  const write =
    (name: string): ReplicaScript =>
    (_state, _input, out) => {
      out.persist(record(name));
      out.send(1, record(name));
    };
  const act = at({ 100: write('a'), 200: write('b'), 300: write('c') });
  const sends = lines({ acts: [act, idle], disk: DISK }).filter((line) => line.includes('sends'));
  expect(sends).toEqual(['600 0 sends a to 1', '1100 0 sends b to 1', '1100 0 sends c to 1']);
});

test('a replica can send messages without waiting for a journal write to sync, but a crash may then lose that write', () => {
  const act = at({
    100: (_state, _input, out) => {
      out.persist(record('r'), false);
      out.send(1, record('m'));
    },
  });
  const { kernel, watcher } = runKernel(10_000, {
    fibres: [[0, 1, 1000]],
    acts: [act, idle],
    disk: DISK,
    interventions: [crash(599, 0)],
  });
  expect(watcher.lines).toContain('100 0 sends m to 1');
  expect(watcher.lines).toContain('599 0 crashes and loses 1');
  expect(kernel.replicas[0]!.journal).toEqual([]);
});

test('a crash loses unsynced journal records and the sends that were waiting for them', () => {
  const booted: unknown[] = [];
  const act: ReplicaScript = (state, input, out) => {
    if (input.kind === 'started')
      booted.push(
        state.booted.map(({ kind }) => kind),
        state.steps,
      );
    at({
      100: (_s, _i, o) => {
        o.persist(record('a'));
        o.setTimer('lost', 5000, 5000);
      },
      700: (_s, _i, o) => {
        o.persist(record('b'));
        o.send(1, record('never'));
      },
      // Record `c` reuses the journal position of the lost record `b`. Syncing `c` must not send the message that was
      // waiting for `b`.
      4000: (_s, _i, o) => {
        o.persist(record('c'));
        o.send(1, record('again'));
      },
    })(state, input, out);
  };
  const seen = lines({
    acts: [act, idle],
    disk: DISK,
    interventions: [crash(1199, 0), restart(3000, 0)],
  });
  expect(booted).toEqual([[], 1, ['a'], 1]);
  expect(seen.filter((line) => Number.parseInt(line) > 700)).toEqual([
    '1199 0 crashes and loses 1',
    '3000 0 restarts',
    '3000 0 steps started',
    '4000 0 steps timeout at/4000',
    '4500 0 sends again to 1',
    '5500 1 gets again from 0',
    '5500 1 steps deliver',
  ]);
});

test('after a restart, outgoing messages do not wait for a disk write that the crash discarded', () => {
  const act = at({
    100: (_state, _input, out) => out.persist(record('lost')),
    3000: (_state, _input, out) => out.send(1, record('free')),
  });
  const interventions = [crash(200, 0), restart(1000, 0)];
  expect(lines({ acts: [act, idle], disk: DISK, interventions })).toContain(
    '3000 0 sends free to 1',
  );
});

test('when a replica crashes, exactly the journal records that were synced to disk survive', async () => {
  const instants = fc.uniqueArray(fc.integer({ min: 1, max: 5000 }), {
    minLength: 1,
    maxLength: 15,
  });
  await forAll(
    300,
    instants,
    fc.integer({ min: 1, max: 7000 }),
    fc.boolean(),
    (times, crashAt, wait) => {
      const sorted = times.toSorted((a, b) => a - b);
      const plan = Object.fromEntries(
        sorted.map((time): [number, ReplicaScript] => [
          time,
          (_s, _i, out) => out.persist(record(`r${time}`), wait),
        ]),
      );
      const { kernel } = runKernel(20_000, {
        acts: [at(plan)],
        disk: DISK,
        interventions: [crash(crashAt, 0)],
      });
      // Reference model of group commit: a sync starts as soon as a record is waiting and no sync is running.
      let durable = 0;
      for (let begin = sorted[0]!; begin + 500 < crashAt && durable < sorted.length;) {
        durable = sorted.filter((time) => time <= begin).length;
        begin = Math.max(begin + 500, sorted[durable] ?? Infinity);
      }
      const survived = sorted.slice(0, durable).map((time) => `r${time}`);
      expect(kernel.replicas[0]!.journal.map(({ kind }) => kind)).toEqual(survived);
      expect(kernel.replicas[0]!.up).toBe(false);
    },
  );
});

test('a snapshot truncates the journal only after the snapshot has been synced to disk', () => {
  const write =
    (...names: string[]): ReplicaScript =>
    (_state, _input, out) =>
      names.forEach((name) => out.persist(record(name)));
  const act = at({ 100: write('a', 'b', 'snapshot', 'c'), 2000: write('d', 'snapshot', 'e') });
  const { kernel } = startKernel({ acts: [act], disk: DISK, interventions: [crash(2400, 0)] });
  const journal = (t: number): string[] => {
    kernel.runUntil(t);
    return kernel.replicas[0]!.journal.map(({ kind }) => kind);
  };
  expect(journal(599)).toEqual(['a', 'b', 'snapshot', 'c']);
  expect(journal(600)).toEqual(['snapshot', 'c']);
  expect(kernel.replicas[0]!.synced).toBe(2);
  expect(journal(2000)).toEqual(['snapshot', 'c', 'd', 'snapshot', 'e']);
  expect(journal(2400)).toEqual(['snapshot', 'c']);
});

test('after a snapshot truncates the journal, a message still waits for the preceding write to reach the disk', () => {
  const act = at({
    100: (_state, _input, out) =>
      ['a', 'b', 'snapshot'].forEach((name) => out.persist(record(name))),
    2000: (_state, _input, out) => {
      out.persist(record('c'));
      out.send(1, record('m'));
    },
  });
  expect(lines({ acts: [act, idle], disk: DISK })).toContain('2500 0 sends m to 1');
});

test('a host crash takes down its replicas of every service', () => {
  const network = new FibreNetwork({ sites: 1, fibres: [], detectionDelay: 0 });
  const service = (id: string) => ({
    id,
    protocol: scriptedProtocol,
    replicas: [0, 1].map((host) => ({ host, config: { act: idle } })),
  });
  const kernel = new Kernel({
    seed: 1,
    services: [service('one'), service('two')],
    hosts: [0, 1].map(() => ({ site: 0, disk: null, clockOffset: 0 })),
    network,
    clients: new ScriptedClients(),
    accessLinks: [],
    observers: [],
    interventions: [crash(10, 1), restart(20, 1)],
  });
  kernel.start();
  const up = (t: number): boolean[] => {
    kernel.runUntil(t);
    return kernel.replicas.map((replica) => replica.up);
  };
  expect(up(10)).toEqual([true, false, true, false]);
  expect(up(20)).toEqual([true, true, true, true]);
  expect(kernel.replicas.map(({ service, id }) => [service, id])).toEqual([
    [0, 0],
    [0, 1],
    [1, 0],
    [1, 1],
  ]);
});

test('a timer fires once, at the deadline that was set last, and never fires if cancelled', async () => {
  const change = fc.record({
    time: fc.integer({ min: 1, max: 500 }),
    timer: fc.constantFrom('election', 'beat', 'once/1'),
    wait: fc.option(fc.integer({ min: 1, max: 300 })),
  });
  const script = fc.uniqueArray(change, { selector: ({ time }) => time, maxLength: 40 });
  await forAll(300, script, (changes) => {
    const plan = changes.map(({ time, timer, wait }): [number, ReplicaScript] => [
      time,
      (_state, _input, out) => {
        if (wait === null) out.cancelTimer(timer);
        else out.setTimer(timer, wait, wait);
      },
    ]);
    const fired: string[] = [];
    const act: ReplicaScript = (state, input, out) => {
      if (input.kind === 'timeout' && !input.timer.startsWith('at/')) {
        fired.push(`${input.now} ${input.timer}`);
      } else at(Object.fromEntries(plan))(state, input, out);
    };
    startKernel({ acts: [act] }).kernel.runUntil(2000);
    // Computes when the timers should fire. A generated case that changes a timer exactly at its deadline is skipped.
    const expected: string[] = [];
    let ambiguous = false;
    for (const timer of ['election', 'beat', 'once/1']) {
      let deadline = Infinity;
      for (const { time, wait } of changes
        .filter((each) => each.timer === timer)
        .toSorted((a, b) => a.time - b.time)) {
        ambiguous ||= deadline === time;
        if (deadline < time) expected.push(`${deadline} ${timer}`);
        deadline = wait === null ? Infinity : time + wait;
      }
      if (deadline < Infinity) expected.push(`${deadline} ${timer}`);
    }
    fc.pre(!ambiguous);
    expect(fired.toSorted()).toEqual(expected.toSorted());
  });
});

test('postponing a timer adds no event to the queue', () => {
  const timers = new Timers();
  const replica = new Replica(0, 0, 0, 0, scriptedProtocol, {});
  const queued: number[] = [];
  const queue = (at: number): void => void queued.push(at);
  for (let now = 0; now < 1000; now++)
    timers.set(timers.indexOf(replica, 'election'), now, now + 150, queue);
  expect(queued).toEqual([150]);
  expect(timers.onQueuedEvent(150, 0, [replica], queue)).toBeNull();
  expect(queued).toEqual([150, 1149]);
  expect(timers.onQueuedEvent(1149, 0, [replica], queue)).toMatchObject({
    name: 'election',
    firingCount: 1,
  });
});

test('each timeout is drawn at random from [min, max], independently for each firing and each replica', () => {
  const act: ReplicaScript = (_state, _input, out) => out.setTimer('election', 150, 300);
  const { watcher } = runKernel(200_000, { acts: [act, act], hostSites: [0, 1] });
  const times = [0, 1].map((slot) =>
    watcher.lines.filter((line) => line.includes(` ${slot} steps timeout`)).map(Number.parseFloat),
  );
  const waits = times.map((list) => list.map((time, i) => time - (list[i - 1] ?? 0)));
  for (const list of waits) {
    expect(Math.min(...list)).toBeGreaterThanOrEqual(150);
    expect(Math.max(...list)).toBeLessThanOrEqual(300);
    // About 890 random draws should hit nearly all 151 possible values.
    expect(new Set(list).size).toBeGreaterThan(140);
  }
  expect(waits[0]).not.toEqual(waits[1]);
});

test('interventions run in list order, before other events of the same microsecond', () => {
  const { kernel, watcher, clients } = runKernel(150, {
    fibres: [[0, 1, 1000]],
    acts: [sender(1, 100, 200), idle],
    clientSites: [0],
    interventions: [
      cut(200, 0, 300),
      { kind: 'invoke', at: 100, client: 0, request: { slot: 0, id: 1 } },
      crash(200, 0),
    ],
  });
  // An intervention added mid-run comes after the scenario's own interventions for the same time.
  kernel.intervene({ kind: 'invoke', at: 200, client: 0, request: { slot: 0, id: 2 } });
  kernel.intervene(restart(200, 0));
  expect(kernel.nextAt()).toBe(200);
  kernel.runUntil(200);
  expect(clients.lines.filter((line) => line.includes('acts'))).toEqual([
    '100 0 acts',
    '200 0 acts',
  ]);
  expect(watcher.lines.slice(2)).toEqual([
    '100 -1 sends request to 0',
    '100 0 steps timeout send/100',
    '100 0 sends m100 to 1',
    '110 0 gets request from -1',
    '110 0 steps invoke',
    '200 fibre 0 cut',
    '200 m100 dies of cut on 0 at 100',
    '200 0 crashes and loses 0',
    '200 -1 sends request to 0',
    '200 0 restarts',
    '200 0 steps started',
  ]);
});

test('the simulation kernel throws when given an intervention in the past, and when started a second time', () => {
  const { kernel } = runKernel(100, { acts: [idle] });
  expect(() => kernel.intervene(crash(100, 0))).toThrow(RangeError);
  expect(() => kernel.start()).toThrow('started already');
  expect(kernel.now).toBe(100);
  expect(kernel.nextAt()).toBe(Infinity);
});

test('a client’s timer fires at the requested time', () => {
  const { kernel, clients } = runKernel(699, {
    acts: [idle],
    clientSites: [0],
    interventions: [{ kind: 'invoke', at: 100, client: 0, request: { slot: 0, id: 0, at: 700 } }],
  });
  expect(clients.lines).toEqual(['100 0 acts']);
  kernel.runUntil(700);
  expect(clients.lines).toEqual(['100 0 acts', '700 alarm 0 of 0']);
});
