/**
 * The proof of the theorem (Gilbert and Lynch 2002, theorem 1) as something to try. A person answers for two
 * machines, in two worlds: in one a payment is made at the first machine, in the other not; then the second is
 * asked for the balance. The answers become histories, and the checker of all other histories judges them.
 */
import { judgeLinearizable } from '../checker/search/judge.ts';
import type { RecordedEvent } from '../history/recorded.ts';

export interface Stakes {
  readonly balance: number;
  readonly amount: number;
}

export interface Answers {
  /** Whether the first machine says "paid"; else it refuses. */
  readonly confirms: boolean;
  /** The balance that the second one tells; null: it does not answer. */
  readonly tells: number | null;
}

export interface WorldJudged {
  /** Whether the payment is asked for in it. */
  readonly pays: boolean;
  /** Requests that a running machine did not answer: availability is lost. */
  readonly refused: readonly ('payment' | 'check')[];
  /** Whether one order explains all answers; if not, consistency is lost. */
  readonly oneStory: boolean;
}

/** All that can be answered, but balances that are wrong in both worlds. */
export const answersTo = ({ balance, amount }: Stakes): readonly Answers[] =>
  [true, false].flatMap((confirms) =>
    [balance, balance - amount, null].map((tells) => ({ confirms, tells })),
  );

export function judgeWorld(stakes: Stakes, answers: Answers, pays: boolean): WorldJudged {
  const left = stakes.balance - stakes.amount;
  const { confirms, tells } = answers;
  const payment: RecordedEvent[] = [
    { process: 0, type: 'invoke', f: 'write', value: left, key: null },
    { process: 0, type: confirms ? 'ok' : 'fail', f: 'write', value: left, key: null },
  ];
  const events: RecordedEvent[] = [
    ...(pays ? payment : []),
    { process: 1, type: 'invoke', f: 'read', value: null, key: null },
    { process: 1, type: tells === null ? 'fail' : 'ok', f: 'read', value: tells, key: null },
  ];
  const history = { id: 'world', model: 'register', init: stakes.balance, events } as const;
  return {
    pays,
    refused: events
      .filter(({ type }) => type === 'fail')
      .map(({ f }) => (f === 'read' ? 'check' : 'payment')),
    oneStory: judgeLinearizable(history).verdict === 'ok',
  };
}

/** The same answers in both worlds: a machine that has heard nothing cannot tell them apart. */
export const judgeWorlds = (stakes: Stakes, answers: Answers): readonly WorldJudged[] =>
  [true, false].map((pays) => judgeWorld(stakes, answers, pays));

const isSound = ({ refused, oneStory }: WorldJudged): boolean => oneStory && refused.length === 0;

/** Answers that nobody can fault. `hears`: the second machine knows its world, and may answer by it. */
export function faultless(stakes: Stakes, hears: boolean): readonly Answers[] {
  const all = answersTo(stakes);
  const unpaid = (answers: Answers): boolean => isSound(judgeWorld(stakes, answers, false));
  return all.filter(
    (answers) =>
      isSound(judgeWorld(stakes, answers, true)) && (hears ? all.some(unpaid) : unpaid(answers)),
  );
}
