/** Draws small runs with payments, blind writes, retries (also through another replica), faults and switches of mode. Every fault ends by 16 s. */
import * as fc from 'fast-check';
import type { Run } from '../../../../src/library.ts';
import { SECOND, blockage, ms, outage, partition, switchTo, update } from '../../runs.ts';
import { runOf } from '../../protocol/raft/shipping-sites.ts';
import { BALANCE, OVERWRITTEN, PAID, PAYMENTS, amountNumber } from './recount.ts';

const SWITCHES = 3;

const moment = fc
  .tuple(fc.integer({ min: 20, max: 200 }), fc.nat(30))
  .map(([step, later]) => ms(50 * step + later));
const mode = fc.constantFrom('cp', 'ap', 'tunable');

function runsOn(hosts: readonly string[]): fc.Arbitrary<Run> {
  const host = fc.constantFrom(...hosts);
  const fibres = hosts.flatMap((a, at) =>
    hosts.slice(at + 1).map((b) => ({ id: `${a}-${b}`, a, b })),
  );
  const around = (side: readonly string[]) =>
    fibres.filter(({ a, b }) => side.includes(a) !== side.includes(b)).map(({ id }) => id);
  const after = (one: string) => hosts[(hosts.indexOf(one) + 1) % hosts.length]!;

  const faults = [
    outage,
    (one, from, to) => [
      { kind: 'pause', at: from, host: one },
      { kind: 'resume', at: to, host: one },
    ],
    (one, from, to) => partition(around([one]), from, to),
    (one, from, to) => partition(around([one, after(one)]), from, to),
    (one, from, to) => blockage([[one, after(one)]], from, to),
    (one, at, to) => [{ kind: 'skew', at, host: one, offset: Math.round((to - at) / 4) }],
    (one, at) => [{ kind: 'takeover', at, service: 'main', host: one }],
  ];
  const fault = fc
    .tuple(fc.constantFrom(...faults), host, moment, moment)
    .map(([make, one, at, length]) => make(one, at, at + length / 2));

  const service = fc.record({
    mode,
    raft: fc.constantFrom({}, { members: ['a'], shipEvery: { a: SECOND, b: SECOND } }),
    quorum: fc.constantFrom('strict', 'sloppy'),
    dynamo: fc.record({
      n: fc.constantFrom(hosts.length, Math.ceil(hosts.length / 2)),
      antiEntropyInterval: fc.constant(2 * SECOND),
      hintedHandoff: fc.boolean(),
      commitLog: fc.constantFrom('batch', 'periodic'),
    }),
  });

  return fc
    .record({
      service,
      retry: fc.constantFrom(
        {},
        { retries: 3, retryAfter: ms(2) },
        { retries: 3, retryAfter: ms(25) },
        { retries: 2, retryAfter: ms(150) },
      ),
      seed: fc.integer({ min: 1, max: 1_000_000 }),
      payments: fc.array(fc.tuple(moment, host, host), { minLength: 1, maxLength: PAYMENTS }),
      faults: fc.array(fault, { minLength: 1, maxLength: 4 }),
      switches: fc.array(fc.tuple(mode, moment), { minLength: 1, maxLength: SWITCHES }),
    })
    .map((drawn) => {
      const client = (id: string, at: string) => ({
        id,
        site: at,
        host: at,
        service: 'main',
        access: { kind: 'constant', micros: ms(1) },
        deadline: ms(400),
        ...drawn.retry,
      });
      const workload = {
        kind: 'open-loop',
        gapMin: ms(500),
        gapMax: ms(4000),
        start: SECOND,
        end: 11 * SECOND,
        keys: [OVERWRITTEN],
        readShare: 0.3,
        payMin: 1,
        payMax: 1000,
        blind: true,
      };
      const timeline = [
        // The payer then asks another replica, which gets any retry.
        ...drawn.payments.map(([at, payer, next]) => ({
          kind: 'move',
          at: at + 1,
          client: `payer-${payer}`,
          host: next,
        })),
        ...drawn.payments.map(([at, payer], nth) =>
          update(at, `payer-${payer}`, PAID, { kind: 'pay', amount: amountNumber(nth) }),
        ),
        ...drawn.faults.flat(),
        ...drawn.switches.map(([next, at]) => switchTo(next, at)),
      ];
      const initial = { [PAID]: BALANCE, [OVERWRITTEN]: 0 };
      const scenario = {
        version: 1,
        name: 'drawn',
        duration: 22 * SECOND,
        detectionDelay: ms(50),
        sites: hosts.map((id, at) => ({ id, lon: 73 + 2 * at, lat: 25 - at * at })),
        fibres: fibres.map((fibre) => ({
          ...fibre,
          latency: { kind: 'uniform', min: ms(5), max: ms(25) },
        })),
        hosts: hosts.map((id) => ({ id, site: id, disk: { kind: 'constant', micros: ms(2) } })),
        services: { main: { ...drawn.service, hosts, initial } },
        clients: hosts.flatMap((at) => [
          client(`payer-${at}`, at),
          { ...client(`writer-${at}`, at), workload },
        ]),
        cuts: [],
        timeline: timeline.toSorted((a, b) => a.at - b.at),
      };
      return runOf(scenario, drawn.seed);
    });
}

export const drawnRun = fc.noBias(
  fc.oneof(
    { weight: 3, arbitrary: runsOn(['a', 'b', 'c']) },
    { weight: 1, arbitrary: runsOn(['a', 'b', 'c', 'd', 'e']) },
  ),
);
