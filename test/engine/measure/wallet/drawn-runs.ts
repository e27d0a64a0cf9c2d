/**
 * Draws runs of the playground: a map, a mode, faults, and the user's payments and checks. Each
 * payment is a different power of two, so the binary digits of what is missing from a balance say
 * which payments it includes. Every fault is repaired by `REPAIRED_BY`.
 */
import * as fc from 'fast-check';
import type { Intervention, Mode, Run, Setting } from '../../../../src/engine/scenario/types.ts';
import {
  SECOND,
  blockage,
  check,
  ms,
  outage,
  partition,
  pay,
  resolved,
  runOf,
  switchTo,
} from '../../runs.ts';

export const REPAIRED_BY = 11 * SECOND;
const MOST_PAYMENTS = 14;

const RELATIVES: Setting = { path: 'traffic', value: 'relatives' };
const levels = (read: number | string, write: number | string): Setting[] => [
  { path: 'services.main.read', value: read },
  { path: 'services.main.write', value: write },
];

const RULES: readonly (readonly [Mode, readonly Setting[]])[] = [
  ['cp', []],
  ['ap', []],
  ['ap', [{ path: 'conflicts', value: 'keep-both' }]],
  ['tunable', levels('QUORUM', 'QUORUM')],
  ['tunable', levels(2, 3)],
  ['tunable', levels(1, 3)],
  ['tunable', levels('QUORUM', 'SERIAL')],
];

const moment = fc.integer({ min: 1000, max: 7000 }).map(ms);
const span = fc
  .tuple(moment, fc.integer({ min: 100, max: 4000 }).map(ms))
  .map(([from, length]) => [from, from + length] as const);

function faultsOn(map: string): fc.Arbitrary<Intervention[]> {
  const { hosts, cuts, fibres } = resolved(runOf({ scenario: map }));
  const host = fc.constantFrom(...hosts.map(({ id }) => id));
  const fibre = fc.constantFrom(...fibres.map(({ id }) => id));
  const setting = (path: string, value: number, [from, to]: readonly number[]): Intervention[] => [
    { kind: 'set', at: from!, path, value },
    { kind: 'set', at: to!, path, value: 0 },
  ];
  const cut = fc
    .tuple(fc.constantFrom(...cuts), span)
    .map(([named, times]) => partition(named.fibres, ...times));
  return fc.oneof(
    { weight: 4, arbitrary: cut },
    fc.tuple(host, span).map(([id, times]) => outage(id, ...times)),
    fc.tuple(host, span).map(([id, [from, to]]): Intervention[] => [
      { kind: 'pause', at: from, host: id },
      { kind: 'resume', at: to, host: id },
    ]),
    fc
      .tuple(host, host, span)
      .filter(([from, to]) => from !== to)
      .map(([from, to, times]) => blockage([[from, to]], ...times)),
    fc.tuple(host, span).map(([id, times]) => setting(`hosts.${id}.disk`, SECOND, times)),
    fc.tuple(fibre, span).map(([id, times]) => setting(`fibres.${id}.loss`, 0.4, times)),
    fc.tuple(fibre, span).map(([id, times]) => setting(`fibres.${id}.extra`, ms(700), times)),
    fc
      .tuple(host, moment)
      .map(([id, at]): Intervention[] => [{ kind: 'skew', at, host: id, offset: -ms(800) }]),
    fc.tuple(fc.constantFrom<Mode>('cp', 'ap'), moment).map(([mode, at]) => [switchTo(mode, at)]),
  );
}

/** A request is sent at any time, or just around the start of a fault, which leaves many in doubt. */
const timing = fc.record({
  at: fc.integer({ min: 1000, max: 9000 }).map(ms),
  nearFault: fc.option(fc.nat(), { freq: 3 }),
  offset: fc.integer({ min: -120, max: 250 }).map(ms),
  client: fc.nat(),
});

function runsOn(map: string, traffic: Setting): fc.Arbitrary<Run> {
  const { clients } = resolved(runOf({ scenario: map }));
  return fc
    .record({
      rule: fc.constantFrom(...RULES),
      seed: fc.nat(1_000_000),
      // The smaller balance cannot cover all payments, so some are declined or overdraw the wallet.
      balance: fc.constantFrom(20_000, 6000),
      faults: fc.array(faultsOn(map), { minLength: 1, maxLength: 4 }),
      payments: fc.array(timing, { minLength: 1, maxLength: MOST_PAYMENTS, size: 'max' }),
      checks: fc.array(timing, { maxLength: 4 }),
    })
    .map(({ rule: [mode, settings], seed, balance, faults, payments, checks }) => {
      const timeOf = ({ at, nearFault, offset }: (typeof payments)[number]): number =>
        nearFault === null ? at : faults[nearFault % faults.length]![0]!.at + offset;
      const clientOf = ({ client }: (typeof payments)[number]): string =>
        clients[client % clients.length]!.id;
      const interventions = [
        ...faults.flat(),
        ...payments.map((drawn, nth) => pay(timeOf(drawn), clientOf(drawn), 2 ** nth)),
        ...checks.map((drawn) => check(timeOf(drawn), clientOf(drawn))),
      ];
      return runOf({
        scenario: map,
        mode,
        seed,
        settings: [traffic, ...settings, { path: 'services.main.initial.wallet', value: balance }],
        interventions: interventions.toSorted((a, b) => a.at - b.at),
      });
    });
}

/** The runs are not shrunk after a failure, because that would take many minutes. */
export const drawnRuns = (traffic = RELATIVES): fc.Arbitrary<Run> =>
  fc.noShrink(
    fc.oneof(...['mumbai', 'india-five-cities', 'india'].map((map) => runsOn(map, traffic))),
  );
