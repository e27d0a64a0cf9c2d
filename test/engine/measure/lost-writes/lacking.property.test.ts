/**
 * Recounts the outcome of each answer about a wallet, without the meter's ancestry. Each payment takes a different
 * power of four, so the digits of a balance say which payments it includes.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRequestJudge } from '../../../../src/engine/analysis/judge-of.ts';
import { OutcomeCounter } from '../../../../src/engine/analysis/outcomes.ts';
import { TRAFFIC_SETTING_PATH } from '../../../../src/engine/internal.ts';
import { evaluateReading } from '../../../../src/engine/reading/evaluate.ts';
import { createSimulation } from '../../../../src/library.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';
import { ISLAND, check, ms, partition, runOf, simulated } from '../../runs.ts';
import { drawnRun } from './drawn-runs.ts';
import { BALANCE, PAID } from './recount.ts';

const RUNS = sized(25, 2000);

const includes = (balance: number, payment): boolean =>
  Math.floor((BALANCE - balance) / payment.op.change.amount) % 4 > 0;

const isAnswer = ({ op, outcome }) =>
  op.key === PAID && (outcome === 'ok' || outcome === 'declined');

/** Adds checks of the balance to the drawn runs. `service` fixes the mode, which then never switches. */
const walletRuns = (service?: object) =>
  fc
    .tuple(drawnRun, fc.array(fc.tuple(fc.nat(20_000), fc.nat()), { minLength: 30, maxLength: 40 }))
    .map(([run, checks]) => {
      const { clients, services, timeline } = run.scenario;
      const payers = clients.filter(({ workload }) => !workload);
      const interventions = checks
        .map(([at, payer]) => check(ms(at) + 500, payers[payer % payers.length].id, PAID))
        .toSorted((a, b) => a.at - b.at);
      const fixed = service && {
        services: { main: { ...services.main, ...service } },
        timeline: timeline.filter(({ kind }) => kind !== 'switch' && kind !== 'takeover'),
      };
      return { ...run, scenario: { ...run.scenario, ...fixed }, interventions };
    });

/** True if a payment began after the one that `read` saw had ended, and ended before `read` began. */
function missesNewerPayment(read, payments): boolean {
  const source = payments.find(({ id }) => id === read.seen.id);
  if (!source && read.seen.data !== BALANCE) return false;
  return payments.some(
    ({ invokedIndex, finishedIndex }) =>
      invokedIndex > (source?.finishedIndex ?? -1) && finishedIndex < read.invokedIndex,
  );
}

/** Since when the service has had a log, at `time`. Payments that went through that log are judged by their order alone. */
function logSince({ scenario }, time: number): number {
  let since = scenario.services.main.mode === 'cp' ? 0 : Infinity;
  for (const { kind, at, mode } of scenario.timeline) {
    if (kind === 'switch' && at <= time) since = mode === 'cp' ? Math.min(since, at) : Infinity;
  }
  return since;
}

/**
 * Returns the payments that an answer must include and does not: those that an answer had shown before it began
 * (`unseen`), and those that were confirmed from the same balance meanwhile (`rivals`).
 */
function missedBy(answer, answers, history) {
  const isPayment = ({ op }) => op.key === PAID && op.f === 'update';
  const isConfirmed = (request) => isPayment(request) && request.outcome === 'ok';
  const earlier = answers.filter(({ finishedIndex }) => finishedIndex < answer.invokedIndex);
  const known = history
    .filter(isPayment)
    .filter((payment) => earlier.some(({ data, seen }) => includes(data ?? seen.data, payment)));
  const rivals = answers.filter(
    (other) =>
      isConfirmed(answer) &&
      isConfirmed(other) &&
      other.finishedIndex < answer.finishedIndex &&
      other.seen.id === answer.seen.id &&
      other.seen.data === answer.seen.data &&
      !known.includes(other),
  );
  return { unseen: known.filter((payment) => !includes(answer.seen.data, payment)), rivals };
}

/** Replays the run, and gives each answer the outcome that the amounts call for at the moment when it ends. */
function recount(run, { history }) {
  const replay = createSimulation(run, { chronicle: false });
  const answers = history.filter(isAnswer).toSorted((a, b) => a.finishedIndex - b.finishedIndex);
  const payments = answers.filter(({ op, outcome }) => op.f === 'update' && outcome === 'ok');
  return answers.map((answer) => {
    replay.runUntil(answer.finishedAt);
    const { lostWrites, violations } = replay.measures();
    const lacked = payments.filter(
      (payment) =>
        payment.invokedAt < logSince(run, answer.finishedAt) &&
        payment.finishedIndex < answer.invokedIndex &&
        !includes(answer.seen.data, payment),
    );
    const surviving = lacked.filter(({ id }) => !lostWrites.some(({ version }) => version === id));
    const balances = replay.replicas
      .filter(({ state, protocol }) => state && protocol.responsible(state, PAID))
      .map(({ state, protocol }) => protocol.held(state, PAID).data);
    const isRead = !payments.includes(answer);
    const { unseen, rivals } = missedBy(answer, answers, history);
    const missed = [...unseen, ...rivals];
    const isHeld = (payment): boolean =>
      replay.replicas.some(({ state, protocol }) => {
        const balance = state && protocol.held(state, PAID).data;
        return typeof balance === 'number' && includes(balance, payment);
      });
    const outcome = (): string => {
      if (isRead && missesNewerPayment(answer, payments)) return 'staleRead';
      const isDebitedTwice = answer.op.f === 'update' && includes(answer.seen.data, answer);
      if (missed.length === 0 && !isDebitedTwice) return 'correct';
      if (violations.some(({ blame }) => blame === answer.id)) return 'otherAnomaly';
      if (surviving.length > 0) return isRead ? 'staleRead' : 'otherAnomaly';
      if (rivals.length > 0 || unseen.some(isHeld)) return 'otherAnomaly';
      return unseen.length > 0 ? 'agreed' : 'correct';
    };
    return { answer, outcome: outcome(), missed, lacked, surviving, balances };
  });
}

/** Compares a run's outcomes with the recount, and returns those that occurred. */
function expectRecount(run): string[] {
  const simulation = simulated(run, undefined, { chronicle: false });
  const { judge } = createRequestJudge(simulation);
  const recounted = recount(run, simulation);
  for (const { answer, outcome, missed, lacked, surviving, balances } of recounted) {
    expect(judge.outcomeWhenSettled(answer), `the answer at ${answer.finishedAt}`).toBe(outcome);
    if (outcome === 'agreed') {
      // A late hint can put a lost payment back on one replica for a moment, but never on all of them.
      const isKept = (payment) => balances.every((balance) => includes(balance, payment));
      expect(balances.length > 1 && lacked.some(isKept)).toBe(false);
    }
    const { missedWrite, shouldBe } = judge.describe(answer);
    if (shouldBe === undefined) continue;
    const owed = missed.reduce((sum, { op }) => sum + op.change.amount, 0);
    expect(shouldBe).toBe((answer.data ?? answer.seen.data) - owed);
    if (surviving.length > 0) expect(surviving).toContainEqual(missedWrite);
  }
  const counter = new OutcomeCounter(simulation);
  const { wholeRun } = counter.read();
  expect(simulation.measures().staleReads).toBe(wholeRun.staleRead);
  expect(evaluateReading({ measure: 'staleReads' }, simulation).value).toBe(wholeRun.staleRead);
  for (const followsSides of [false, true])
    expect(anomaliesOfFaults(counter, followsSides)).toBeLessThanOrEqual(wholeRun.anomalies);
  return recounted.map(({ outcome }) => outcome);
}

function anomaliesOfFaults(counter: OutcomeCounter, followsSides: boolean): number {
  let sum = 0;
  let window = counter.faultWindow({ followsSides }, counter.judge.source.now);
  for (let end = Infinity; window;) {
    sum += counter.count({ ...window, until: window.until ?? end }).anomalies;
    end = window.since;
    window = counter.faultWindow({ followsSides }, end - 1);
  }
  return sum;
}

test.each([
  ['AP', { mode: 'ap' }],
  ['Tunable', { mode: 'tunable', read: 'ONE', write: 'QUORUM' }],
  ['modes that switch', undefined],
])(
  'under %s with drawn faults, each outcome is the one that the amounts call for',
  async (_, service) => {
    const seen = new Set<string>();
    await forAll(RUNS, walletRuns(service), (run) => {
      for (const outcome of expectRecount(run)) seen.add(outcome);
    });
    expect([...seen]).toEqual(expect.arrayContaining(['correct', 'staleRead', 'agreed']));
  },
  3_600_000,
);

test.each([
  ['standard Raft', { mode: 'cp', raft: {} }],
  ['SERIAL', { mode: 'tunable', read: 'SERIAL', write: 'SERIAL', quorum: 'strict', dynamo: {} }],
])(
  'under %s with drawn faults, no answer is stale or agreed',
  async (_, service) => {
    const seen = new Set<string>();
    await forAll(RUNS, walletRuns(service), (run) => {
      for (const outcome of expectRecount(run)) seen.add(outcome);
    });
    expect([...seen]).toEqual(['correct']);
  },
  3_600_000,
);

test('a chain of clones finds the same missing payments as a run that was never cloned', () => {
  const run = runOf({
    mode: 'ap',
    settings: [{ path: TRAFFIC_SETTING_PATH, value: 'round' }],
    interventions: [
      ...partition(ISLAND, ms(2000), ms(15_000)),
      ...partition(ISLAND, ms(20_000), ms(35_000)),
    ],
  });
  const whole = createSimulation(run);
  whole.runUntil(ms(45_000));
  let simulation = createSimulation(run);
  while (simulation.now < whole.now) {
    const original = simulation;
    simulation = original.clone();
    // The original learns of later losses, which must not reach the clone through shared entries.
    original.runUntil(whole.now);
    simulation.runUntil(simulation.now + ms(3000));
  }
  const lackedIn = ({ history, requests }) =>
    history.flatMap(({ id }) => requests.measurer.lackedBy(id) ?? []);
  expect(lackedIn(whole).length).toBeGreaterThan(100);
  expect(lackedIn(simulation)).toEqual(lackedIn(whole));
});
