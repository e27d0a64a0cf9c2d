import { describe, expect, test } from 'vitest';
import { cliWordingFor } from '../../../../src/cli/incident.ts';
import { BUILT_IN } from '../../../../src/course/content/systems/index.ts';
import {
  BATTERY_TESTS,
  KPI_TARGET_PRESETS,
  batteryRunsOf,
  checklistAnswersOf,
  simulateIncident,
  summariseBatteryTests,
} from '../../../../src/tools/model.ts';
import type { Run } from '../../../../src/engine/internal.ts';
import { planBattery } from '../../../../src/tools/model/operate/battery.ts';
import { batteryRunText } from '../../../../src/tools/reports/operate/wording.ts';
import { linkFragmentForRun } from '../../../../src/formats/link/link-to.ts';
import { decodeLink } from '../../../../src/formats/link/link.ts';
import { ms, runOf, simulated } from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';

function batteryOf(run: Run) {
  const plan = planBattery(run);
  const all = batteryRunsOf(plan, plan.cases.map(simulateIncident));
  const answers = checklistAnswersOf(plan, all, KPI_TARGET_PRESETS.fintech);
  return {
    plan,
    all,
    verdicts: Object.fromEntries(
      summariseBatteryTests(all, KPI_TARGET_PRESETS.fintech).map(({ name, verdict }) => [
        name,
        verdict,
      ]),
    ),
    answers: Object.fromEntries(answers.map(({ name, answer }) => [name, answer])),
  };
}

const everyTest = (verdict: string) =>
  Object.fromEntries(BATTERY_TESTS.map((name) => [name, verdict]));
const strategy = (value: string) => [{ path: 'strategy', value }];
const SLOW = { timeout: 600_000 };

describe('the app’s standard suite of fault-injection tests', SLOW, () => {
  test('finds that CP mode keeps its consistency guarantees but misses the SLA', () => {
    const { all, verdicts, answers } = batteryOf(runOf({ scenario: 'mumbai-island-cut' }));
    expect(verdicts).toEqual(everyTest('kept'));
    expect(answers).toMatchObject({
      choice: 'no',
      quorum: 'no',
      detection: 'yes',
      conflicts: 'yes',
      capacity: 'unknown',
      recovery: 'yes',
    });
    const isolated = all.filter(({ test: name }) => name === 'isolation');
    expect(isolated).toHaveLength(5);
    for (const { incident, failureTargets } of isolated) {
      expect(incident.events.map(({ intervention }) => intervention.at)).toEqual([
        5_000_000, 20_000_000,
      ]);
      expect(incident.causes[0]).toMatchObject({
        class: 'chosen-consistency',
        sites: failureTargets,
      });
    }
  });

  test('in AP mode with a periodically synced commit log, the system fails the checks on conflicts and crash recovery', () => {
    const settings = [{ path: 'services.main.dynamo.commitLog', value: 'periodic' }];
    const { verdicts, answers } = batteryOf(runOf({ mode: 'ap', settings }));
    expect(verdicts).toEqual(everyTest('not-promised'));
    expect(answers).toMatchObject({
      choice: 'yes',
      consensus: 'unknown',
      conflicts: 'no',
      recovery: 'no',
    });
  });

  test('detects a payment coordinator that creates money, and the failing run can be replayed from its share link', () => {
    const { all, verdicts } = batteryOf(
      runOf({ scenario: 'upi', seed: 1, settings: strategy('hasty') }),
    );
    expect(verdicts['partial-partition']).toBe('broken');
    for (const one of all.filter(({ verdict }) => verdict === 'broken')) {
      const link = decodeLink(linkFragmentForRun(one)!);
      if (!link.ok) throw new Error(link.problem.kind);
      const { run, playhead: until } = link.value;
      expect(simulateIncident({ run, until })!.violatedGuarantees).toEqual(['money-conserved']);
    }
  });

  test('if no request is answered in a fault-injection test, its result is `untested` and availability fails', () => {
    const plan = planBattery(runOf({}));
    const isolation = plan.cases.find((one) => one.test === 'isolation')!;
    const crashes = simulated(isolation.run, 0).scenario.hosts.map(({ id: host }) => ({
      kind: 'crash' as const,
      at: 0,
      host,
    }));
    const run = { ...isolation.run, interventions: crashes };
    const incident = simulateIncident({ run, until: ms(5000) })!;
    expect(incident.unanswered).toBeGreaterThan(0);
    const all = batteryRunsOf({ ...plan, cases: [isolation] }, [incident]);
    expect(all.map(({ verdict }) => verdict)).toEqual(['untested']);
    expect(checklistAnswersOf(plan, all, KPI_TARGET_PRESETS.fintech)[0]).toMatchObject({
      answer: 'no',
      value: 0,
    });
  });

  test('the readiness checklist reports a missed SLA if the waiting room lets almost no requests in', () => {
    const plan = planBattery(runOf({ mode: 'ap' }));
    const isolation = plan.cases.find((one) => one.test === 'isolation')!;
    const closed = { kind: 'set', at: 0, path: 'waitingRoom.rate', value: 1 } as const;
    const run = { ...isolation.run, interventions: [closed] };
    const incident = simulateIncident({ run, until: ms(5000) })!;
    expect(incident.kpis.availability).toBeLessThan(0.1);
    const all = batteryRunsOf({ ...plan, cases: [isolation] }, [incident]);
    const { queuedRequests } = incident;
    expect(checklistAnswersOf(plan, all, KPI_TARGET_PRESETS.fintech)[0]).toMatchObject({
      answer: 'no',
      value: Math.min(
        ...incident.sites.map(({ requests, overdue }) => requests / (requests + overdue)),
      ),
    });
    const w = cliWordingFor('en');
    expect(batteryRunText(w, all[0]!).text).toContain(
      w.messages.battery.waiting({ requestCount: queuedRequests }),
    );
  });

  test('the readiness checklist judges capacity by a run at twice the normal load', () => {
    const capacityAt = (serviceMicros: number) => {
      const plan = planBattery(
        runOf({ settings: [{ path: 'services.main.serviceMicros', value: serviceMicros }] }),
      );
      const all = batteryRunsOf(
        plan,
        plan.cases.map((one) => (one.test === 'load' ? simulateIncident(one) : null)),
      );
      const [once, twice, fourTimes] = all.map(({ incident }) => incident.requests);
      expect([twice! / once!, fourTimes! / once!].map(Math.round)).toEqual([2, 4]);
      return checklistAnswersOf(plan, all, KPI_TARGET_PRESETS.fintech).find(
        ({ name }) => name === 'capacity',
      )!.answer;
    };
    expect([ms(0.2), ms(5)].map(capacityAt)).toEqual(['yes', 'no']);
  });

  const names = sized(
    ['trains'],
    BUILT_IN.map(({ name }) => name),
  );
  test.each(names)(
    'in scenario %s, every failed or inconsistent request has a known cause, and no guarantee is violated',
    (scenario) => {
      const { plan, all, verdicts } = batteryOf(runOf({ scenario, seed: 1 }));
      expect(all).toHaveLength(plan.cases.length);
      // The first has no quorum to leave behind. In the second, no client asks the leader's side.
      const cannotSplit = ['microservices', 'migration'].includes(scenario);
      expect(BATTERY_TESTS.filter((name) => verdicts[name] === 'untested')).toEqual(
        cannotSplit ? ['split-brain'] : [],
      );
      const suspect = all.filter(
        ({ incident, verdict }) => incident.countsByClass.unexplained > 0 || verdict === 'broken',
      );
      expect(
        suspect.map(({ test: name, failureTargets, incident }) => [
          name,
          failureTargets,
          incident.violatedGuarantees,
          incident.countsByClass,
        ]),
      ).toEqual([]);
    },
  );
});
