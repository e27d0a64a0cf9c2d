/**
 * The proof of the theorem (Gilbert and Lynch 2002, theorem 1) as something to try. A person answers for two
 * machines, in two worlds: in one a payment is made at the first machine, in the other not; then the second is
 * asked for the balance. Each world is a run with `answer` acts, and the live checker judges it like any other.
 */
import type { Micros } from '../model.ts';
import { tellsNumbers } from '../scenario/acts.ts';
import { createSimulation } from '../scenario/create.ts';
import type { Simulation } from '../scenario/simulation.ts';
import type { Intervention, Run } from '../scenario/types.ts';

type Asking = Extract<Intervention, { kind: 'invoke' }>;

/** A run in which somebody pays, and somebody then asks for the balance. */
export interface Stakes {
  readonly run: Run;
  readonly until: Micros;
  readonly payment: Asking;
  readonly check: Asking;
  /** What there was, and what is left after the payment. */
  readonly balances: readonly number[];
}

export interface Answers {
  /** Whether the first machine is left to take the payment; else it refuses. */
  readonly confirms: boolean;
  /** The balance that the second one tells; null: it refuses. */
  readonly tells: number | null;
}

export interface World {
  /** Whether the payment is asked for in it. */
  readonly pays: boolean;
  readonly run: Run;
  readonly from: Micros;
  readonly until: Micros;
  /** Clients whom a running machine did not answer: availability is lost. */
  readonly refused: readonly string[];
  /** Whether one order explains all answers; if not, consistency is lost. */
  readonly oneStory: boolean;
}

/** The first payment by hand, its amount, and the first check after it; null: there are none. */
export function askedIn({ interventions }: Run) {
  const asked = interventions.filter((act) => act.kind === 'invoke');
  for (const payment of asked) {
    const { act, at } = payment;
    if (act.kind !== 'change' || act.change.kind !== 'pay') continue;
    const check = asked.find((one) => one.act.kind === 'check' && one.at > at);
    return check ? { payment, check, amount: act.change.amount } : null;
  }
  return null;
}

/** Null: nobody pays and asks, or what they ask for is more than a number. */
export function stakesIn(simulation: Simulation): Stakes | null {
  const { run, now: until, scenario } = simulation;
  const asked = askedIn(run);
  if (!asked) return null;
  const { payment, check, amount } = asked;
  const { service } = scenario.clients.find(({ id }) => id === check.client)!;
  const { data } = simulation.begins(service, check.act.key);
  if (data === null || !tellsNumbers(scenario.services[service]!)) return null;
  return { run, until, payment, check, balances: [data, data - amount] };
}

function worldOf({ run: given, until, payment, check }: Stakes, answers: Answers, pays: boolean) {
  const answer = ({ at, client }: Asking, tells: number | null): Intervention => ({
    kind: 'answer',
    at,
    client,
    ...(tells !== null && { tells }),
  });
  const interventions = given.interventions.flatMap((act) => {
    if (act === check) return [answer(check, answers.tells), act];
    if (act !== payment) return [act];
    if (!pays) return [];
    return answers.confirms ? [act] : [answer(payment, null), act];
  });
  const run = { ...given, interventions };
  const simulation = createSimulation(run);
  simulation.runUntil(until);
  const refused = simulation.hands
    .filter(({ outcome }) => outcome !== 'ok' && outcome !== 'declined')
    .map(({ client }) => simulation.scenario.clients[client]!.id);
  const oneStory = simulation.measures().violations.length === 0;
  return { pays, run, from: payment.at - 1, until, refused, oneStory } satisfies World;
}

export interface Judged {
  readonly answers: Answers;
  /** With the payment and without: a machine that has heard nothing cannot tell them apart. */
  readonly worlds: readonly World[];
}

/** All that can be answered, but balances that are wrong in both worlds. */
export const judgeAnswers = (stakes: Stakes): readonly Judged[] =>
  [true, false]
    .flatMap((confirms) => [...stakes.balances, null].map((tells) => ({ confirms, tells })))
    .map((answers) => ({
      answers,
      worlds: [true, false].map((pays) => worldOf(stakes, answers, pays)),
    }));

export const isSound = ({ refused, oneStory }: World): boolean => oneStory && refused.length === 0;

/** How many pairs of answers nobody can fault. `hears`: the second machine knows its world, and may answer by it. */
export function faultless(stakes: Stakes, hears: boolean): number {
  const all = judgeAnswers(stakes);
  const isSoundUnpaid = ({ worlds }: Judged): boolean => isSound(worlds[1]!);
  return all
    .filter(({ worlds }) => isSound(worlds[0]!))
    .filter((one) => (hears ? all.some(isSoundUnpaid) : isSoundUnpaid(one))).length;
}
