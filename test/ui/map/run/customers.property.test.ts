/** The customers on the map and the phones are compared with a fresh judge that reads the whole history. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRequestJudge } from '../../../../src/engine/analysis/judge-of.ts';
import type { Intervention } from '../../../../src/engine/internal.ts';
import { isAnomaly } from '../../../../src/engine/measure/outcomes/judge.ts';
import { en } from '../../../../src/ui/text/en.ts';
import { rupees } from '../../../../src/ui/text/format.ts';
import { customerOutcomeOf } from '../../../../src/ui/map/run/customer-outcome.ts';
import { judgedResultIcon, phoneAnswer } from '../../../../src/ui/wording/phone-answer.ts';
import { operationResultText } from '../../../../src/ui/wording/phone-text.ts';
import type { PhoneState, RunSummary } from '../../../../src/worker/shared/summary-types.ts';
import { summarizeRun } from '../../../../src/worker/run/summary.ts';
import {
  ISLAND,
  SECOND,
  check,
  ms,
  partition,
  pay,
  runOf,
  simulated,
} from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';
import { plays } from '../../wording/true-screen/cases.ts';
import { readingsOf } from '../../meters/readings.ts';

const answerOf = (phone: PhoneState, shouldBe: RunSummary['expectedBalance']) =>
  phoneAnswer(en, phone, operationResultText(en, phone.lastOperation!, 'worli'), shouldBe);

const DRAWN = {
  correct: ['right', 'declined'],
  agreed: ['wrong'],
  refused: ['unanswered'],
  timedOut: ['unanswered'],
} as Readonly<Record<string, readonly string[]>>;

/** A right answer loses its tick once the wallet has changed. */
const TONES = {
  right: ['right', 'plain', 'agreed'],
  declined: ['right', 'plain', 'agreed'],
  wrong: ['stale', 'agreed'],
  unanswered: ['refused'],
} as Readonly<Record<string, readonly string[]>>;

test('the customers and the phones agree with each other and with the engine’s outcomes', async () => {
  const paying = fc.array(fc.boolean(), { minLength: 6, maxLength: 6 });
  await fc.assert(
    fc.property(plays, paying, ({ run }, pays) => {
      const people = run.scenario === 'india' ? ['meera', 'kabir'] : ['asha', 'ravi'];
      const requests = pays.map((isPayment, turn): Intervention => {
        const at = 2 * SECOND + turn * ms(1100);
        const client = people[turn % 2]!;
        return isPayment ? pay(at, client, 100) : check(at, client);
      });
      const interventions = [...run.interventions, ...requests].toSorted((a, b) => a.at - b.at);
      const simulation = simulated({ ...run, interventions }, 0);
      const { scenario } = simulation;
      for (let time = ms(2900); time < 10 * SECOND; time += ms(1700)) {
        simulation.runUntil(time);
        const summary = summarizeRun(simulation);
        const drawnAs = (client: number) => customerOutcomeOf({ scenario, summary }, client);
        const { judge } = createRequestJudge(simulation);
        const ended = simulation.history
          .filter(({ outcome }) => outcome !== null)
          .toSorted((a, b) => a.finishedIndex - b.finishedIndex);
        for (const index of scenario.clients.keys()) {
          const last = ended.findLast(({ client }) => client === index);
          const outcome = last && judge.outcome(last);
          expect(summary.lastRequests?.[index]?.id).toBe(last?.id);
          expect(!outcome ? ['none'] : isAnomaly(outcome) ? ['wrong'] : DRAWN[outcome]).toContain(
            drawnAs(index),
          );
        }
        for (const phone of summary.phones.filter(({ lastOperation }) => lastOperation?.outcome)) {
          const { expectedBalance } = summary;
          const { tone } = answerOf(phone, expectedBalance);
          expect(TONES[drawnAs(phone.lastOperation!.client)]).toContain(tone);
          if (tone !== 'right' || !expectedBalance) continue;
          expect(phone.balance).toBeGreaterThanOrEqual(expectedBalance.least);
          expect(phone.balance).toBeLessThanOrEqual(expectedBalance.most);
        }
      }
    }),
    { numRuns: sized(12, 150) },
  );
});

function phonesAt(time: number) {
  const interventions = [
    ...partition(ISLAND, SECOND, 8 * SECOND),
    check(2 * SECOND, 'ravi'),
    pay(3 * SECOND, 'asha', 100),
    pay(5 * SECOND, 'ravi', 30),
    check(14 * SECOND, 'ravi'),
  ].toSorted((a, b) => a.at - b.at);
  return summarizeRun(simulated(runOf({ mode: 'ap', interventions }), time * SECOND));
}

test('Ravi’s phone follows a partition: right, overtaken, paid from a stale balance, then agreed', () => {
  const { answer } = en.phone;
  const shouldBe = answer.shouldBe({ balance: rupees(470) });
  const shown = [2.5, 4, 6, 15].map((time) => {
    const { phones, expectedBalance } = phonesAt(time);
    return answerOf(phones[1]!, expectedBalance);
  });
  expect(shown).toEqual([
    { tone: 'right', headline: rupees(600), detail: answer.right },
    { tone: 'plain', headline: rupees(600), detail: answer.wasRight },
    {
      tone: 'stale',
      headline: rupees(570),
      detail: `${en.outcome.paid}. ${en.outcome.stale}: ${shouldBe}`,
    },
    { tone: 'agreed', headline: rupees(570), detail: `${answer.agreed}: ${shouldBe}` },
  ]);
});

test('a ticket keeps its tick only while its answer is right and uncontradicted', () => {
  const marks = [2.5, 4, 6, 15].map((time) => {
    const { phones, expectedBalance } = phonesAt(time);
    return judgedResultIcon(phones[1]!, time === 6 ? 'paid' : 'checked', expectedBalance);
  });
  expect(marks).toEqual(['checked', 'stale', 'stale', 'agreed']);
  expect(judgedResultIcon(phonesAt(6).phones[1]!, 'paid', undefined)).toBe('stale');
});

test('after a double debit the phone and the meter both say that the balance is wrong', () => {
  const simulation = simulated(
    runOf({ mode: 'cp', interventions: [check(2 * SECOND, 'ravi')] }),
    3 * SECOND,
  );
  const { scenario } = simulation;
  const summary = { ...summarizeRun(simulation), expectedBalance: { least: 700, most: 700 } };
  const phone = summary.phones[1]!;
  expect(answerOf(phone, summary.expectedBalance)).toMatchObject({
    tone: 'agreed',
    detail: expect.stringContaining(rupees(700)),
  });
  expect(readingsOf({ scenario, summary, mode: 'cp' }).consistency).toMatchObject({
    shouldBe: expect.stringContaining(rupees(700)),
    verdict: { grade: 'none' },
  });
});
