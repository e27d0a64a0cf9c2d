// @everyday
import { expect, test } from 'vitest';
import { hashIntegers } from '../../../src/engine/causality/hash.ts';
import {
  crash,
  cut,
  heal,
  idle,
  lines,
  loses,
  restart,
  runKernel,
  sender,
  startKernel,
} from './harness.ts';
import type { ReplicaScript, KernelSetup } from './harness.ts';

const eventLines = (
  stage: Partial<KernelSetup> & { readonly acts: readonly ReplicaScript[] },
  until = 20_000_000,
) => lines({ inStreams: true, ...stage }, until).filter((line) => !line.includes(' steps '));

/** Drops every message that enters the link between 500 µs and `until`. */
const lossy = (until: number) => [loses(500, 0, true), loses(until, 0, false)];

test('a lost message is retransmitted after a round trip plus 200 ms, and that timeout doubles if it is lost again', () => {
  const acts = [sender(1, 1000), idle];
  const [sent, lost, ...rest] = eventLines({ acts, interventions: lossy(2000) });
  expect(sent).toBe('1000 0 sends m1000 to 1');
  expect(lost).toContain('m1000 is lost, and leaves again at 203000');
  expect(rest).toEqual(['204000 1 gets m1000 from 0']);
  const twice = eventLines({ acts, interventions: lossy(204_000) });
  expect(twice[2]).toContain('m1000 is lost, and leaves again at 607000');
  expect(twice[3]).toBe('608000 1 gets m1000 from 0');
});

test('messages sent after a lost one wait behind it, and trigger a fast retransmit', () => {
  const acts = [sender(1, 1000, 5000, 5500), sender(0, 5000)];
  const lost = eventLines({ acts, interventions: lossy(2000) }).filter(
    (line) => !line.includes('sends'),
  );
  expect(lost.slice(1)).toEqual([
    // The message from 1 to 0 is not held up by the loss, because each direction is a separate connection.
    '6000 0 gets m5000 from 1',
    // The sender detects the loss of m1000 at 7000 µs, one round trip after sending m5000, and retransmits.
    '8000 1 gets m1000 from 0',
    '8000 1 gets m5000 from 0',
    '8000 1 gets m5500 from 0',
  ]);
});

test('a fast retransmit waits at least 1.25 round trips, to allow for reordering', () => {
  const acts = [sender(1, 1000, 1100), idle];
  expect(eventLines({ acts, interventions: lossy(1050) }).slice(-2)).toEqual([
    '4500 1 gets m1000 from 0',
    '4500 1 gets m1100 from 0',
  ]);
});

test('two lost messages are both retransmitted and delivered in order', () => {
  const acts = [sender(1, 1000, 1200, 9000), idle];
  expect(eventLines({ acts, interventions: lossy(2000) }).slice(-3)).toEqual([
    '12000 1 gets m1000 from 0',
    '12000 1 gets m1200 from 0',
    '12000 1 gets m9000 from 0',
  ]);
});

test('if a retransmission is dropped at a cut link, the receiver stops waiting for it and delivers the later messages', () => {
  const acts = [sender(1, 1000, 5000), idle];
  const interventions = [...lossy(2000), cut(6500, 0), heal(300_000, 0)];
  expect(eventLines({ acts, interventions }).slice(-4)).toEqual([
    '6500 fibre 0 cut',
    '7500 m1000 dies of cut on 0 at 500',
    '7500 1 gets m5000 from 0',
    '300000 fibre 0 healed',
  ]);
});

test('a retransmission lost during a partition does not block messages sent after the partition heals', () => {
  const acts = [sender(1, 1000, 400_000), idle];
  const seen = eventLines({
    sites: 3,
    fibres: [
      [0, 1, 1000],
      [1, 2, 1000],
    ],
    hostSites: [0, 2],
    acts,
    interventions: [cut(100, 1), ...lossy(2000), heal(300_000, 1)],
  });
  expect(seen).toContain('206500 m1000 dies of cut on 1 at 500');
  expect(seen.at(-1)).toBe('402000 1 gets m400000 from 0');
});

test('a crashed sender does not retransmit, even after a restart', () => {
  const acts = [sender(1, 1000), idle];
  const interventions = [...lossy(2000), crash(3000, 0), restart(4000, 0)];
  const seen = eventLines({ acts, interventions }, 900_000);
  expect(seen).toContain('3000 m1000 dies of loss on -1 at -1');
  // This `m1000` is a new message sent after the restart, not a retransmission.
  expect(seen.filter((line) => line.includes('gets'))).toEqual(['6000 1 gets m1000 from 0']);
});

test('a receiver that crashes and restarts loses its out-of-order buffer, but still gets the retransmitted message', () => {
  const acts = [sender(1, 1000, 5000), idle];
  const interventions = [...lossy(2000), crash(6500, 1), restart(6600, 1)];
  const seen = eventLines({ acts, interventions });
  expect(seen).toContain('6500 m5000 dies of down on -1 at -1');
  expect(seen.filter((line) => line.includes('gets'))).toEqual(['8000 1 gets m1000 from 0']);
});

test('retransmission gives up after 5 s without progress', () => {
  const { kernel, watcher } = runKernel(60_000_000, {
    fibres: [[0, 1, 1000]],
    inStreams: true,
    acts: [sender(1, 1000), idle],
    interventions: [loses(500, 0, true)],
  });
  const lost = watcher.lines.filter((line) => line.includes('lost'));
  // Retries at 0.2, 0.6, 1.4 and 3 s; the next would be at 6.2 s.
  expect(lost).toHaveLength(4);
  expect(watcher.lines.at(-1)).toContain('m1000 dies of loss on 0');
  expect(kernel.flights(0)).toEqual([]);
  expect(kernel.messages).toEqual({ sent: 5, delivered: 0, lost: 5 });
});

test('a lost client request is retransmitted and answered', () => {
  const answer: ReplicaScript = (_state, input, out) => {
    if (input.kind !== 'invoke') return;
    out.respond(input.request.id, { outcome: 'ok', answeredBy: [] });
  };
  const stage: Partial<KernelSetup> = { clientSites: [1], acts: [answer], hostSites: [0] };
  const ask = { kind: 'invoke', at: 1000, client: 0, request: { slot: 0, id: 7 } } as const;
  const { clients, kernel } = startKernel({
    sites: 2,
    fibres: [[0, 1, 1000]],
    inStreams: true,
    ...stage,
    acts: [answer],
    interventions: [ask, ...lossy(2000)],
  });
  kernel.runUntil(1_000_000);
  // 205040 is the reply's arrival time in µs. It includes 10 µs each way on the client's access link.
  expect(clients.lines.at(-1)).toBe('205040 0 hears ok  to 7');
});

test('datagrams are not retransmitted', () => {
  const acts = [sender(1, 1000, 5000), sender(0, 1000)];
  const interventions = lossy(2000);
  const gone = eventLines({ acts, interventions, inStreams: false });
  expect(gone.filter((line) => line.includes('gets'))).toEqual(['6000 1 gets m5000 from 0']);
  const stage = { sites: 2, fibres: [[0, 1, 1000]] as const, acts, interventions: [cut(1500, 0)] };
  const [one, other] = [true, false].map(
    (inStreams) => startKernel({ ...stage, inStreams }).kernel,
  );
  for (const kernel of [one!, other!]) kernel.runUntil(1_000_000);
  expect(one!.traceHash()).toBe(other!.traceHash());
});

test('a lost message is not retransmitted if its sender has crashed', () => {
  const acts = [sender(1, 1000), idle];
  const seen = eventLines({ acts, interventions: [...lossy(2000), crash(1001, 0)] });
  expect(seen.at(-1)).toContain('m1000 dies of loss on 0');
});

test('when a receiver crashes, it drops the messages that it had buffered while waiting for a retransmission', () => {
  const acts = [sender(1, 1000, 5000, 5300, 5400), idle];
  const interventions = [...lossy(2000), crash(6600, 1), restart(6700, 1)];
  const seen = eventLines({ acts, interventions });
  expect(seen.filter((line) => line.includes('dies of down'))).toHaveLength(3);
  expect(seen.filter((line) => line.includes('gets'))).toEqual(['8000 1 gets m1000 from 0']);
});

test('under random loss, each message is delivered exactly once and in order', () => {
  let lost = 0;
  for (let seed = 1; seed <= 200; seed++) {
    const drawn = (index: number, below: number): number => hashIntegers([seed, index]) % below;
    const times = Array.from({ length: 30 }, (_, index) => 1000 + drawn(index, 1_000_000));
    const sent = [...new Set(times)].toSorted((a, b) => a - b);
    const from = drawn(100, 400_000);
    const loss = { kind: 'set', what: 'loss', index: 0 } as const;
    const seen = eventLines({
      seed,
      acts: [sender(1, ...sent), idle],
      interventions: [
        { ...loss, at: from + 1, value: 0.5 },
        { ...loss, at: from + 1 + drawn(101, 600_000), value: 0 },
      ],
    });
    lost += seen.filter((line) => line.includes('is lost')).length;
    const come = seen.flatMap((line) => / gets m(\d+) /.exec(line)?.[1] ?? []);
    expect(come.map(Number)).toEqual(sent);
  }
  expect(lost).toBeGreaterThan(1000);
});
