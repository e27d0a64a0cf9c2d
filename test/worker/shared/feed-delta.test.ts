import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MAX_EVENT_LOG_LINES } from '../../../src/engine/event-log/event-log.ts';
import { createSimulation } from '../../../src/engine/internal.ts';
import type {
  DynamoInspection,
  EventLogLine,
  Intervention,
  Run,
} from '../../../src/engine/internal.ts';
import { EventLogReceiver, EventLogSender } from '../../../src/worker/shared/feed-delta.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { simulated } from '../../engine/runs.ts';
import {
  OPENING_INTERVENTIONS,
  runWith,
  hostOf,
  clockOf,
} from '../../playground/opening/opening-run.ts';

/**
 * A `RunHost` that sends the event log. Its fake clock advances 250 ms on every call, so rate limits never delay
 * updates.
 */
function watched(run: Run, wallMs = clockOf(250)): RunHost {
  const host = hostOf(run, wallMs);
  host.subscribeEventLog(true);
  return host;
}

function straight(run: Run, until: number): readonly EventLogLine[] {
  return simulated(run, until).chronicle;
}

function feedAt(host: RunHost, time: number): readonly EventLogLine[] {
  const { eventLog } = host.frame(time, Infinity);
  if (!eventLog) throw new Error('no feed came along');
  return eventLog;
}

const TIMES = [900_000, 1_100_000, 1_900_000, 2_200_000, 2_450_000, 3_050_000, 3_900_000];

describe.each(['cp', 'ap', 'tunable'] as const)('the event log in %s mode', (mode) => {
  test('after seeks in any order, the event log matches that of an uninterrupted run', () => {
    const host = watched(runWith(mode));
    for (const index of [6, 0, 3, 5, 1, 4, 2]) {
      const time = TIMES[index] ?? 0;
      expect(feedAt(host, time)).toEqual(straight(runWith(mode), time));
    }
  });

  test('is updated when the user inserts a fault at an earlier time, and again when the user undoes it', () => {
    const host = watched(runWith(mode));
    const before = feedAt(host, 3_900_000);
    feedAt(host, 1_200_000);
    host.intervene(1_200_000, { kind: 'cut', fibres: ['harbour'] });
    const forked = host.checkpoint.run;
    expect(feedAt(host, 2_500_000)).toEqual(straight(forked, 2_500_000));
    expect(feedAt(host, 3_900_000)).not.toEqual(before);
    host.undo(2_500_000);
    expect(feedAt(host, 2_500_000)).toEqual(straight(host.checkpoint.run, 2_500_000));
  });

  test('counts every protocol event, even when repeats are merged', () => {
    const simulation = createSimulation(runWith(mode), { notes: true });
    simulation.runUntil(3_900_000);
    const counts = new Map<string, number>();
    for (const { event, count } of simulation.chronicle) {
      counts.set(event.kind, (counts.get(event.kind) ?? 0) + count);
    }
    for (const { note } of simulation.notes) {
      const left = (counts.get(note.kind) ?? 0) - 1;
      expect(left, note.kind).toBeGreaterThanOrEqual(0);
      counts.set(note.kind, left);
    }
  });
});

test('log events are ordered by start time and numbered consecutively', () => {
  const lines = straight(runWith('cp'), 3_900_000);
  lines.forEach((line, i) => {
    expect(line.serial).toBe(i);
    expect(line.first).toBeGreaterThanOrEqual(lines[i - 1]?.first ?? 0);
    expect(line.last).toBeGreaterThanOrEqual(line.first);
  });
});

test('a full event log keeps only the newest events, and seeking back restores the older ones', () => {
  const run: Run = { ...runWith('ap', []), scenario: 'mumbai-island-cut' };
  const host = watched(run);
  const late = feedAt(host, 30_000_000);
  expect(late.length).toBe(MAX_EVENT_LOG_LINES);
  expect(late[0]?.serial).toBeGreaterThan(0);
  expect(late.at(-1)?.last).toBeGreaterThan(29_000_000);
  expect(feedAt(host, 12_000_000)).toEqual(straight(run, 12_000_000));
  expect(feedAt(host, 30_000_000)).toEqual(late);
});

describe('the worker’s updates for the event log and inspector panels', () => {
  test('are sent only while the panel is open and the data has changed', () => {
    const host = hostOf(runWith('cp'), clockOf(250));
    const closed = host.frame(2_000_000, Infinity);
    expect([closed.eventLog, closed.inspection, closed.isUpToDate]).toEqual([null, null, true]);
    host.subscribeEventLog(true);
    host.subscribeInspector(true);
    const open = host.frame(2_000_000, Infinity);
    expect(open.eventLog).not.toBeNull();
    expect(open.inspection?.replicas.length).toBe(5);
    const again = host.frame(2_000_000, Infinity);
    expect([again.eventLog, again.inspection, again.isUpToDate]).toEqual([null, null, true]);
    host.subscribeEventLog(false);
    host.subscribeInspector(false);
    const after = host.frame(2_500_000, Infinity);
    expect([after.eventLog, after.inspection]).toEqual([null, null]);
  });

  test('are sent at most five times a second, and catch up with the run once playback stops', () => {
    let wall = 0;
    const host = watched(runWith('cp'), () => wall);
    const sent: number[] = [];
    for (let time = 1_000_000; time < 3_000_000; time += 16_000) {
      wall += 16;
      if (host.frame(time, Infinity).eventLog) sent.push(wall);
    }
    sent.slice(1).forEach((at, i) => expect(at - (sent[i] ?? 0)).toBeGreaterThanOrEqual(200));
    expect(sent.length).toBeGreaterThan(5);
    wall += 200;
    const still = host.frame(3_000_000, Infinity);
    expect(still.eventLog).toEqual(straight(runWith('cp'), 3_000_000));
    expect(still.isUpToDate).toBe(true);
  });
});

test('opening the event log and inspector does not change the run', () => {
  const open = watched(runWith('ap'));
  const alone = hostOf(runWith('ap'), clockOf(250));
  open.subscribeInspector(true);
  for (const time of TIMES) open.frame(time, Infinity);
  expect(open.frame(3_900_000, Infinity).packedFrame[1]).toBe(
    alone.frame(3_900_000, Infinity).packedFrame[1],
  );
  expect(open.checkpoint.run).toEqual(alone.checkpoint.run);
});

test('the main thread reconstructs the event log from deltas after any sequence of seeks', async () => {
  const host = watched(runWith('ap'));
  const sender = new EventLogSender();
  const receiver = new EventLogReceiver();
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 4_000_000 }), { maxLength: 6 }), (looks) => {
      for (const time of looks) {
        const { eventLog } = host.frame(time, Infinity);
        if (!eventLog) continue;
        const { lines, firstSerial } = receiver.unpack(structuredClone(sender.pack(eventLog)));
        expect(lines).toEqual(eventLog);
        expect(firstSerial).toBe(eventLog[0]?.serial ?? 0);
      }
    }),
    { numRuns: 15 },
  );
});

test('the worker does not resend unchanged log events to the main thread', () => {
  const host = watched(runWith('cp', []));
  const sender = new EventLogSender();
  const first = sender.pack(feedAt(host, 1_000_000));
  expect(first.changed.length).toBe(first.totalLength);
  const next = sender.pack(feedAt(host, 1_050_000));
  expect(next.changed.length).toBeLessThan(3);
});

describe('the data that the worker sends to the replica inspector', () => {
  test('matches each running Raft replica’s state, and has no in-memory state for a crashed replica', () => {
    const interventions: Intervention[] = [
      ...OPENING_INTERVENTIONS.slice(0, 4),
      { kind: 'crash', at: 2_700_000, host: 'worli' },
    ];
    const host = hostOf(runWith('cp', interventions), clockOf(250));
    host.subscribeInspector(true);
    const { inspection } = host.frame(2_900_000, Infinity);
    const truth = simulated(runWith('cp', interventions), 2_900_000);
    inspection?.replicas.forEach((replica, slot) => {
      const facts = truth.facts(slot);
      expect(replica.up).toBe(facts !== undefined);
      if (!facts) return expect(replica.inspection).toBeNull();
      expect(replica.inspection).toMatchObject({
        protocol: 'raft',
        term: facts.term,
        commitIndex: facts.commitIndex,
        lastApplied: facts.lastApplied,
        lastIndex: facts.lastLogIndex,
      });
    });
    expect(inspection?.replicas[1]?.syncedRecords).toBeGreaterThan(0);
  });

  test('shows Dynamo hints, suspected peers and differing Merkle roots until the partition heals', () => {
    const host = hostOf(runWith('ap'), clockOf(250));
    host.subscribeInspector(true);
    const rootsAt = (time: number) => {
      const { inspection } = host.frame(time, Infinity);
      const [south, north] = [0, 3].map((replica) => {
        const shown = inspection?.replicas[replica]?.inspection;
        if (shown?.protocol !== 'dynamo') throw new Error('no dynamo');
        return shown as DynamoInspection;
      }) as [DynamoInspection, DynamoInspection];
      return {
        south,
        same:
          south.roots.find(({ peer }) => peer === 3)?.root ===
          north.roots.find(({ peer }) => peer === 0)?.root,
      };
    };
    const cut = rootsAt(2_900_000);
    expect(cut.same).toBe(false);
    expect(cut.south.suspected).toEqual([2, 3, 4]);
    expect(cut.south.hints.map(({ owner }) => owner).toSorted((a, b) => a - b)).toEqual([2, 3, 4]);
    const healed = rootsAt(3_900_000);
    expect(healed.same).toBe(true);
    expect(healed.south.suspected).toEqual([]);
    expect(healed.south.hintCount).toBe(0);
  });
});
