/** The requests and faults that test the challenges. Random traffic rarely hits the windows in which subtle bugs show. */
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import { CITY_ACCESS, ms } from '../../../engine/scenario/common.ts';
import {
  MUMBAI_CUTS,
  MUMBAI_FIBRES,
  MUMBAI_SITES,
  mumbai,
} from '../../../engine/scenario/library/mumbai.ts';
import type { ClientRequest, Intervention, Scenario } from '../../../engine/scenario/types.ts';
import type { SeededRandom } from '../../../engine/dice.ts';

/** A request, or a fault with its repair. Shrinking removes whole steps. */
export type Step = readonly Intervention[];

/** Time for a protocol to start, for example by an election, and later to recover from a fault. */
const GRACE = 3 * SECOND;
const DEADLINE = SECOND;

/** `DEADLINE` and `GRACE` for a run that may have been slowed. */
export function timeLimitsOf({ clients }: Scenario) {
  const deadline = Math.min(...clients.map((client) => client.deadline));
  return { deadline, grace: (deadline / DEADLINE) * GRACE };
}

/** A client asks at most once in a round, and has its answer or gives up before the next. */
const ROUND = ms(1500);
const ROUNDS = 5;
export const KEY = 'wallet';

const hostIds = (): string[] => MUMBAI_SITES.map(({ id }) => id);
const clientAt = (host: string): string =>
  mumbai.clients.find((client) => client.host === host)?.id ??
  `customer-${hostIds().indexOf(host)}`;

/** Mumbai, with a client at every replica. */
export function challengeScenario(duration: Micros): Scenario {
  const added = hostIds()
    .filter((host) => !mumbai.clients.some((client) => client.host === host))
    .map((host) => ({
      id: clientAt(host),
      site: host,
      service: 'main',
      host,
      access: CITY_ACCESS,
      deadline: DEADLINE,
    }));
  // TCP would resend what a short partition drops, and hide that the protocol does not.
  return {
    ...mumbai,
    name: 'challenge',
    duration,
    transport: 'datagram',
    clients: [...mumbai.clients, ...added],
  };
}

/** The corners of a triangle of cables. */
const THREE_SITES = new Set(['nariman-point', 'bkc', 'vashi']);
/** Long enough to be answered after a change of leader. */
const PATIENCE = 8 * SECOND;

/** For the search: three or five replicas, each with a patient client besides the usual one. */
export function searchScenario(replicas: 3 | 5, duration: Micros): Scenario {
  const whole = challengeScenario(duration);
  const has = (site: string): boolean => replicas === 5 || THREE_SITES.has(site);
  const hosts = hostIds().filter(has);
  const patient = hosts.map((host, at) => ({
    id: `customer-${MUMBAI_SITES.length + at}`,
    site: host,
    service: 'main',
    host,
    access: CITY_ACCESS,
    deadline: PATIENCE,
  }));
  return {
    ...whole,
    sites: whole.sites.filter(({ id }) => has(id)),
    fibres: whole.fibres.filter(({ a, b }) => has(a) && has(b)),
    hosts: whole.hosts.filter(({ id }) => has(id)),
    services: { main: { ...whole.services['main']!, hosts, initial: { [KEY]: 10_000 } } },
    clients: [...patient, ...whole.clients.filter(({ site }) => has(site))],
    cuts: replicas === 5 ? whole.cuts : [],
  };
}

const request = (at: Micros, host: string, act: ClientRequest): Step => [
  { kind: 'invoke', at, client: clientAt(host), request: act },
];
const read = (at: Micros, host: string): Step => request(at, host, { kind: 'check', key: KEY });
const change = (at: Micros, host: string, kind: 'pay' | 'set', amount: number): Step =>
  request(at, host, { kind: 'change', key: KEY, change: { kind, amount } });

const roundStart = (round: number): Micros => GRACE + round * ROUND;

/** Requests within a round race, follow each other closely, or are well apart. Some payments exceed the balance. */
function drawRequests(dice: SeededRandom, kind: 'pay' | 'set', round: number): Step[] {
  const spread = ms(dice.oneOf([10, 40, 400]));
  return hostIds().map((host) => {
    const at = roundStart(round) + dice.integerBelow(spread);
    if (dice.chance(50)) return read(at, host);
    return change(at, host, kind, dice.chance(10) ? dice.between(500, 900) : dice.between(5, 60));
  });
}

const drawRounds = (dice: SeededRandom, kind: 'pay' | 'set'): Step[] =>
  Array.from({ length: ROUNDS }, (_, round) => drawRequests(dice, kind, round)).flat();

/** A fault spares the first round. It begins before a later one, or while its messages are in flight. */
function drawInterval(dice: SeededRandom): readonly [Micros, Micros] {
  const first = dice.between(1, ROUNDS - 2);
  const from = roundStart(first) + ms(dice.chance(50) ? -250 : dice.integerBelow(100));
  return [from, roundStart(dice.between(first + 1, ROUNDS)) - ms(300)];
}

function drawPartition(dice: SeededRandom): Step {
  const hosts = hostIds();
  const side = new Set([dice.oneOf(hosts), dice.oneOf(hosts)]);
  const fibres = MUMBAI_FIBRES.filter(({ a, b }) => side.has(a) !== side.has(b)).map(
    ({ id }) => id,
  );
  const [from, to] = drawInterval(dice);
  return [
    { kind: 'cut', at: from, fibres },
    { kind: 'heal', at: to, fibres },
  ];
}

function drawCrash(dice: SeededRandom, host: string): Step {
  const [from, to] = drawInterval(dice);
  return [
    { kind: 'crash', at: from, host },
    { kind: 'restart', at: to, host },
  ];
}

/** Every client reads, once the protocol has had time to recover. */
const finalReads = (): Step[] => hostIds().map((host) => read(roundStart(ROUNDS) + GRACE, host));

export const partitionSchedule = (dice: SeededRandom): Step[] => [
  ...drawRounds(dice, 'pay'),
  drawPartition(dice),
  ...finalReads(),
];

/** The replicas take turns to crash, in every other run. */
const crashingHost = (seed: number): string => hostIds()[(seed >> 1) % MUMBAI_SITES.length]!;

export const partitionOrCrashSchedule = (dice: SeededRandom, seed: number): Step[] =>
  seed % 2 === 1
    ? partitionSchedule(dice)
    : [...drawRounds(dice, 'pay'), drawCrash(dice, crashingHost(seed)), ...finalReads()];

/** Every third run restarts all replicas at once, between two rounds. */
export function restartSchedule(dice: SeededRandom, seed: number): Step[] {
  if (seed % 3 !== 0) return partitionOrCrashSchedule(dice, seed);
  const at = roundStart(dice.between(1, ROUNDS - 1)) - ms(100);
  const restarts = hostIds().map((host): Step => [
    { kind: 'crash', at, host },
    { kind: 'restart', at: at + ms(50), host },
  ]);
  return [...drawRounds(dice, 'pay'), ...restarts, ...finalReads()];
}

/** When a run without requests is judged: time for a few split votes after the last fault, and then `GRACE`. */
export const SETTLED = 18 * SECOND;

/** Cuts off one or two replicas, in half the runs only for a while. Over the seeds, that hits the first leader too. */
export function electionSchedule(dice: SeededRandom, seed: number): Step[] {
  const hosts = hostIds();
  const side = new Set([dice.oneOf(hosts), dice.oneOf(hosts)]);
  const pairs = hosts.flatMap((a) =>
    hosts.filter((b) => side.has(a) !== side.has(b)).map((b): [string, string] => [a, b]),
  );
  const block = { kind: 'block', at: GRACE, pairs } as const;
  return [seed % 2 === 0 ? [block] : [block, { kind: 'unblock', at: 2 * GRACE, pairs }]];
}

/**
 * A write reaches only one other replica, whose client reads. Then the other three read, and hear from neither of the
 * two. A read that does not write back lets them see the older value.
 */
function drawPartialWrite(dice: SeededRandom, round: number): Step[] {
  const at = roundStart(round);
  const writer = dice.oneOf(hostIds());
  const witness = dice.oneOf(hostIds().filter((host) => host !== writer));
  const rest = hostIds().filter((host) => host !== writer && host !== witness);
  const silence = (host: string, from: Micros): Step => {
    const pairs = rest.map((to): [string, string] => [host, to]);
    return [
      { kind: 'block', at: from, pairs },
      { kind: 'unblock', at: at + ms(1400), pairs },
    ];
  };
  return [
    change(at, writer, 'set', 100 * round + dice.between(1, 99)),
    silence(writer, at + ms(dice.between(5, 70))),
    read(at + ms(180), witness),
    silence(witness, at + ms(400)),
    ...rest.map((host) => read(at + ms(450), host)),
  ];
}

export function registerSchedule(dice: SeededRandom, seed: number): Step[] {
  if (seed % 2 === 1) return [...drawRounds(dice, 'set'), drawCrash(dice, crashingHost(seed))];
  // A partition shows quorums that do not overlap.
  if (seed % 4 === 0) return [...drawRounds(dice, 'set'), drawPartition(dice)];
  return Array.from({ length: ROUNDS }, (_, round) => drawPartialWrite(dice, round)).flat();
}

/** Gilbert and Lynch's execution: a partition that lasts, a payment on one side, and then a read on the other. */
export function proofSchedule(dice: SeededRandom): readonly [cut: Step, payment: Step, read: Step] {
  const [payer, reader] = mumbai.clients.map(({ host }) => host);
  return [
    [{ kind: 'cut', at: GRACE, fibres: MUMBAI_CUTS[0]!.fibres }],
    change(roundStart(1), payer!, 'pay', 100 * dice.between(1, 5)),
    read(roundStart(2), reader!),
  ];
}
