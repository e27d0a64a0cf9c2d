import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Flight } from '../../../src/engine/kernel/ports.ts';
import type { ResolvedIntervention } from '../../../src/engine/kernel/spec.ts';
import { crash, cut, heal, idle, runKernel, sender, startKernel } from '../kernel/harness.ts';
import type { ReplicaScript, KernelSetup } from '../kernel/harness.ts';
import { forAll } from '../../for-all.ts';

function fates(setup: KernelSetup): Record<string, string> {
  const { watcher } = runKernel(10_000_000, setup);
  const fate = ({ kind, status, death, dueAt }: Flight): [string, string] => [
    kind,
    death
      ? `${death.at} ${death.why} on ${death.fibre} at ${death.where}`
      : `${dueAt} ${status} over ${watcher.flights
          .find((flight) => flight.kind === kind)!
          .route.map((leg) => leg.fibre)
          .join(' ')}`,
  ];
  return Object.fromEntries(watcher.flights.map(fate));
}

/** Returns a builder of test networks in which host 0 sends a message to host 2 at each time in `instants`. */
const network =
  (sites: number, fibres: NonNullable<KernelSetup['fibres']>) =>
  (instants: readonly number[], interventions: readonly ResolvedIntervention[]): KernelSetup => {
    const acts = Array.from({ length: sites }, (_, at) =>
      at === 0 ? sender(2, ...instants) : idle,
    );
    return { sites, fibres, acts, interventions };
  };

/** A line of sites A - B - C, joined by links 0 and 1 of 1000 µs each. A sends to C. */
const line = network(3, [
  [0, 1, 1000],
  [1, 2, 1000],
]);

/** A reaches C directly (link 0) or via B (links 1 and 2). A sends to C. */
const triangle = network(3, [
  [0, 2, 1000],
  [0, 1, 1000],
  [1, 2, 1000],
]);

test('a message takes the shortest route and records when it enters and exits each link', () => {
  const { kernel, watcher } = runKernel(1500, line([100], []));
  expect(kernel.flights(0)[0]).toMatchObject({ sentAt: 100, dueAt: 2100, status: 'flying' });
  expect(kernel.flights(0)[0]!.route).toEqual([
    { fibre: 0, forward: true, enter: 100, exit: 1100 },
    { fibre: 1, forward: true, enter: 1100, exit: 2100 },
  ]);
  kernel.runUntil(3000);
  expect(kernel.flights(0)).toEqual([]);
  expect(watcher.lines).toContain('2100 2 gets m100 from 0');
  expect(kernel.messages).toEqual({ sent: 1, delivered: 1, lost: 0 });
});

test('a message costs one event in the simulator’s queue, however many links it crosses', () => {
  const { kernel } = runKernel(99, line([100], []));
  const before = kernel.events;
  kernel.runUntil(10_000);
  // One event for the sending timer and one for the arrival.
  expect(kernel.events - before).toBe(2);
});

test('a tie between equally short routes is broken by the lower link index', () => {
  const setup: KernelSetup = {
    sites: 4,
    fibres: [
      [3, 1, 500],
      [2, 3, 500],
      [0, 2, 500],
      [1, 0, 500],
    ],
    acts: [sender(3, 100), idle, idle, idle],
  };
  expect(fates(setup)).toEqual({ m100: '1100 delivered over 2 1' });
});

test('cutting a link drops its in-flight messages at their current position', () => {
  // The message is on link 0 from 100 µs to 1100 µs.
  expect(fates(line([100], [cut(600, 0)]))).toEqual({ m100: '600 cut on 0 at 500' });
  expect(fates(line([100], [cut(101, 0)]))).toEqual({ m100: '101 cut on 0 at 1' });
  expect(fates(line([100], [cut(1099, 0)]))).toEqual({ m100: '1099 cut on 0 at 999' });
  // At 1100 µs the message leaves link 0 and enters link 1. At that instant it counts as being on link 1 only.
  expect(fates(line([100], [cut(1100, 1)]))).toEqual({ m100: '1100 cut on 1 at 0' });
  expect(fates(line([100], [cut(1100, 0)]))).toEqual({ m100: '2100 delivered over 0 1' });
});

test('a dropped message’s position is always measured from the link’s first end, whichever way it was travelling', () => {
  const back: KernelSetup = { ...line([], [cut(300, 0)]), acts: [idle, sender(0, 100), idle] };
  expect(fates(back)).toEqual({ m100: '300 cut on 0 at 800' });
});

test('a message that enters a cut link is dropped at the position of the cut', () => {
  expect(fates(line([100], [cut(50, 0)]))).toEqual({ m100: '600 cut on 0 at 500' });
  expect(fates(line([100], [cut(50, 0, 200)]))).toEqual({ m100: '300 cut on 0 at 200' });
  expect(fates(line([100], [cut(50, 0, 0)]))).toEqual({ m100: '100 cut on 0 at 0' });
  expect(fates(line([100], [cut(50, 0, 1000)]))).toEqual({ m100: '1100 cut on 0 at 1000' });
  expect(fates(line([100], [cut(500, 1)]))).toEqual({ m100: '1600 cut on 1 at 500' });
  const back: KernelSetup = { ...line([], [cut(50, 0, 200)]), acts: [idle, sender(0, 100), idle] };
  expect(fates(back)).toEqual({ m100: '900 cut on 0 at 200' });
});

test('a message is delivered if a cut link heals before the message reaches the break', () => {
  expect(fates(line([100], [cut(50, 0), heal(600, 0)]))).toEqual({
    m100: '2100 delivered over 0 1',
  });
  expect(fates(line([100], [cut(50, 0), heal(601, 0)]))).toEqual({ m100: '600 cut on 0 at 500' });
  // Healing one of two cuts on the route is not enough: the message is dropped at the remaining cut.
  expect(fates(line([100], [cut(50, 0), cut(60, 1), heal(70, 0)]))).toEqual({
    m100: '1600 cut on 1 at 500',
  });
});

test('routing avoids a cut link only after the detection delay', () => {
  expect(fates(triangle([100, 200_049, 200_051], [cut(50, 0)]))).toEqual({
    m100: '600 cut on 0 at 500',
    m200049: '200549 cut on 0 at 500',
    m200051: '202051 delivered over 1 2',
  });
});

test('routing uses a healed link again only after the detection delay', () => {
  expect(fates(triangle([600_000, 699_999, 700_001], [cut(50, 0), heal(500_000, 0)]))).toEqual({
    m600000: '602000 delivered over 1 2',
    m699999: '701999 delivered over 1 2',
    m700001: '701001 delivered over 0',
  });
});

test('a cut that heals before detection never changes routing', () => {
  const setup = triangle([150_000, 250_000], [cut(50, 0), heal(100_050, 0)]);
  expect(fates(setup)).toEqual({
    m150000: '151000 delivered over 0',
    m250000: '251000 delivered over 0',
  });
  // After a second cut, the detection delay starts again.
  const again = triangle([250_000, 310_000], [cut(50, 0), heal(50_000, 0), cut(100_000, 0)]);
  expect(fates(again)).toEqual({
    m250000: '250500 cut on 0 at 500',
    m310000: '312000 delivered over 1 2',
  });
});

/** Link 0 joins sites A and B (300 ms). B reaches C directly (link 1) or by a detour through D (links 2 and 3). */
const detour = network(4, [
  [0, 1, 300_000],
  [1, 2, 1000],
  [1, 3, 1000],
  [3, 2, 1000],
]);

test('an in-flight message is rerouted at its next site when routing changes', () => {
  expect(fates(detour([100], [cut(50_000, 1)]))).toEqual({ m100: '302100 delivered over 0 2 3' });
  // The message enters link 1 just before routing changes, and is dropped at the cut.
  expect(fates(detour([100], [cut(100_101, 1)]))).toEqual({ m100: '300600 cut on 1 at 500' });
  // The message reaches the intermediate site at the very moment when routing changes, and takes the detour.
  expect(fates(detour([100], [cut(100_100, 1)]))).toEqual({ m100: '302100 delivered over 0 2 3' });
  // The message has already been delivered when the link is cut.
  expect(fates(detour([100], [cut(301_500, 1)]))).toEqual({ m100: '301100 delivered over 0 1' });
});

test('a message with no working route takes its usual route and is dropped at the first cut link', () => {
  expect(fates(line([1_000_000], [cut(50, 1)]))).toEqual({ m1000000: '1001500 cut on 1 at 500' });
  const both = line([1_000_000], [cut(50, 1), cut(60, 0)]);
  expect(fates(both)).toEqual({ m1000000: '1000500 cut on 0 at 500' });
  // If rerouting finds no path, a message in flight keeps its route and is dropped at the cut.
  expect(fates(detour([100], [cut(50_000, 1), cut(50_000, 2)]))).toEqual({
    m100: '300600 cut on 1 at 500',
  });
});

test('a site still forwards network traffic while its host is down', () => {
  expect(fates(line([100], [crash(50, 1)]))).toEqual({ m100: '2100 delivered over 0 1' });
  expect(fates(line([100], [crash(50, 2)]))).toEqual({ m100: '2100 down on -1 at -1' });
});

test('a message within one site, or to the sender itself, takes 50 µs', () => {
  const acts: ReplicaScript[] = [sender(1, 100), sender(1, 200)];
  const setup: KernelSetup = { sites: 1, acts, hostSites: [0, 0] };
  expect(fates(setup)).toEqual({ m100: '150 delivered over ', m200: '250 delivered over ' });
});

test('each network link drops messages at its loss rate, at uniformly random points along its length', () => {
  const instants = Array.from({ length: 2000 }, (_, i) => 100 + i * 10);
  const setup: KernelSetup = {
    ...line(instants, []),
    fibres: [
      [0, 1, 1000, 0.2],
      [1, 2, 1000, 0.2],
    ],
  };
  const { kernel, watcher } = runKernel(10_000_000, setup);
  const lost = (fibre: number): Flight[] =>
    watcher.flights.filter(({ death }) => death?.why === 'loss' && death.fibre === fibre);
  const first = lost(0);
  const second = lost(1);
  // Each link drops 20 % of what reaches it: about 400 of 2000 at the first. Tolerances are about 5 sigma.
  expect(Math.abs(first.length - 400)).toBeLessThan(90);
  expect(Math.abs(second.length - (2000 - first.length) * 0.2)).toBeLessThan(85);
  const mean = first.reduce((sum, { death }) => sum + death!.where, 0) / first.length;
  expect(Math.abs(mean - 500)).toBeLessThan(80);
  expect(kernel.messages).toEqual({
    sent: 2000,
    delivered: 2000 - first.length - second.length,
    lost: first.length + second.length,
  });
  expect(kernel.flights(0)).toEqual([]);
});

test('when the replica is remote, a request and its reply cross both the client’s access link and the links between sites', () => {
  const answer: ReplicaScript = (_state, input, out) => {
    if (input.kind !== 'invoke') return;
    out.respond(input.request.id, { outcome: 'ok', answeredBy: [0] });
    out.respond(input.request.id, { outcome: 'ok', answeredBy: [0] });
  };
  const { watcher, clients } = runKernel(10_000, {
    ...line([], []),
    acts: [idle, idle, answer],
    clientSites: [0],
    interventions: [{ kind: 'invoke', at: 100, client: 0, request: { slot: 2, id: 77 } }],
  });
  expect(clients.lines).toEqual(['100 0 acts', '4120 0 hears ok  to 77']);
  expect(watcher.flights).toMatchObject([
    { from: -1, to: 2, kind: 'request', messageClass: 'request', serves: 77 },
    { from: 2, to: -1, kind: 'reply', messageClass: 'answer', serves: 77 },
  ]);
  const legs = watcher.flights.map(({ route }) =>
    route.map(({ fibre, forward, enter, exit }) => [fibre, forward, enter, exit]),
  );
  expect(legs).toEqual([
    [
      [-1, true, 100, 110],
      [0, true, 110, 1110],
      [1, true, 1110, 2110],
    ],
    [
      [1, false, 2110, 3110],
      [0, false, 3110, 4110],
      [-1, false, 4110, 4120],
    ],
  ]);
});

test('a request to a crashed replica fails with the reason `replica-down`', () => {
  const { clients, watcher } = runKernel(10_000, {
    ...line([], []),
    clientSites: [0],
    interventions: [
      crash(50, 0),
      { kind: 'invoke', at: 100, client: 0, request: { slot: 0, id: 77 } },
    ],
  });
  expect(clients.lines).toEqual(['100 0 acts', '120 0 hears failed replica-down to 77']);
  expect(watcher.lines).toContain('110 request dies of down on -1 at -1');
});

test('`kernel.cuts` reports where along each link it is cut, or -1 if the link is intact', () => {
  const { kernel } = startKernel(line([], [cut(10, 1, 250), cut(20, 1, 900), heal(30, 1)]));
  const seen = [5, 10, 20, 30].map((t) => {
    kernel.runUntil(t);
    return kernel.cuts;
  });
  expect(seen).toEqual([
    [-1, -1],
    [-1, 250],
    [-1, 250],
    [-1, -1],
  ]);
});

test('kernel.flights(n) also lists the messages dropped in the last n µs', () => {
  const { kernel } = runKernel(1000, line([100], [cut(600, 0)]));
  expect(kernel.flights(400).map(({ status }) => status)).toEqual(['died']);
  expect(kernel.flights(399)).toEqual([]);
});

/** An interval in which a link is cut. Cuts use odd times and messages even ones, to avoid ties. */
interface CutTime {
  readonly fibre: number;
  readonly from: number;
  readonly until: number;
  readonly where: number;
}

function expectedFate(sentAt: number, cuts: readonly CutTime[]): string {
  for (const fibre of [0, 1]) {
    const enter = sentAt + fibre * 1000;
    const ends = cuts
      .filter((each) => each.fibre === fibre)
      .flatMap(({ from, until, where }) => {
        if (enter < from && from < enter + 1000)
          return [{ at: from, where: Math.floor(from - enter) }];
        const reached = enter + where;
        return from < enter && reached < until ? [{ at: reached, where }] : [];
      })
      .toSorted((a, b) => a.at - b.at);
    if (ends[0]) return `${ends[0].at} cut on ${fibre} at ${ends[0].where}`;
  }
  return `${sentAt + 2000} delivered over 0 1`;
}

test('under random cuts and heals, each message’s outcome matches the reference model', async () => {
  const odd = fc.integer({ min: 0, max: 5000 }).map((x) => 2 * x + 1);
  const fibreCuts = (fibre: number): fc.Arbitrary<CutTime[]> =>
    fc.uniqueArray(odd, { maxLength: 8 }).chain((times) => {
      const sorted = times.toSorted((a, b) => a - b);
      const pairs = sorted.filter((_, i) => i % 2 === 0 && i + 1 < sorted.length);
      return fc
        .array(fc.nat(500), { minLength: pairs.length, maxLength: pairs.length })
        .map((where) =>
          pairs.map((from, i) => ({
            fibre,
            from,
            until: sorted[2 * i + 1]!,
            where: where[i]! * 2,
          })),
        );
    });
  const sends = fc.uniqueArray(
    fc.integer({ min: 1, max: 5000 }).map((x) => 2 * x),
    { minLength: 1, maxLength: 20 },
  );
  await forAll(300, sends, fibreCuts(0), fibreCuts(1), (instants, first, second) => {
    const cuts = [...first, ...second];
    const interventions = cuts.flatMap(({ fibre, from, until, where }) => [
      cut(from, fibre, where),
      heal(until, fibre),
    ]);
    const setup = { ...line(instants, interventions), detectionDelay: 60_000_000 };
    const expected = instants.map((at) => [`m${at}`, expectedFate(at, cuts)]);
    expect(fates(setup)).toEqual(Object.fromEntries(expected));
  });
});

test('under random networks and cuts, each message follows a connected path of links until it is delivered or dropped', async () => {
  const cases = fc.record({
    extra: fc.array(fc.tuple(fc.nat(4), fc.nat(4), fc.integer({ min: 1, max: 9000 })), {
      maxLength: 6,
    }),
    ring: fc.array(fc.integer({ min: 1, max: 9000 }), { minLength: 5, maxLength: 5 }),
    changes: fc.array(
      fc.tuple(fc.integer({ min: 1, max: 60_000 }), fc.nat(10), fc.boolean(), fc.nat(1000)),
      { maxLength: 20 },
    ),
    delay: fc.nat(10_000),
  });
  await forAll(200, cases, ({ extra, ring, changes, delay }) => {
    const fibres: [number, number, number, number][] = [
      ...ring.map((micros, i): [number, number, number, number] => [i, (i + 1) % 5, micros, 0.05]),
      ...extra
        .filter(([a, b]) => a !== b)
        .map(([a, b, micros]): [number, number, number, number] => [a, b, micros, 0]),
    ];
    const instants = Array.from({ length: 20 }, (_, i) => 1 + i * 3000);
    const acts = [1, 2, 3, 4, 0].map((next) => sender(next === 0 ? 2 : next, ...instants));
    const interventions = changes.map(([at, fibre, down, where]) =>
      down ? cut(at, fibre % fibres.length, where) : heal(at, fibre % fibres.length),
    );
    const { kernel, watcher } = runKernel(10_000_000, {
      sites: 5,
      fibres,
      detectionDelay: delay,
      acts,
      interventions,
    });
    const { sent, delivered, lost } = kernel.messages;
    expect([sent, delivered + lost, kernel.flights(0).length]).toEqual([100, 100, 0]);
    for (const { route, sentAt, dueAt, death, to, from } of watcher.flights) {
      let site = from;
      let time = sentAt;
      for (const { fibre, forward, enter, exit } of route) {
        const [a, b] = fibres[fibre]!;
        expect([enter, site]).toEqual([time, forward ? a : b]);
        site = forward ? b : a;
        time = exit;
      }
      expect([time, site]).toEqual([dueAt, to]);
      if (!death) continue;
      const leg = route.find(
        ({ fibre, enter, exit }) => fibre === death.fibre && enter <= death.at && death.at <= exit,
      );
      expect(leg).toBeDefined();
    }
  });
});
