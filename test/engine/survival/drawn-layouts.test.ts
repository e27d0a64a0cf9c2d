import { expect, test } from 'vitest';
import {
  DECISION_LEVELS,
  planLayoutChange,
  stopsWrites,
  survivalStatusOf,
} from '../../../src/engine/internal.ts';
import type { DecisionFile, Failure, GridPlan } from '../../../src/engine/internal.ts';
import { survivalWordingOf } from '../../../src/formats/report/decision/summary.ts';
import { en } from '../../../src/i18n/decide/en.ts';
import { sized } from '../../tiers.ts';
import { planOf, tablesOf } from '../decision/measured.ts';
import { drawn } from '../decision/topologies.ts';
import { casesOf, confirmsAlone, keepsWriting, predict } from './arithmetic.ts';
import type { Case } from './arithmetic.ts';

const LEVELS = [...DECISION_LEVELS, 'RAFT', 'RAFT'] as const;

const sizesOf = ({ decision }: GridPlan): number[] => decision.sites.map((site) => site.replicas);
const listed = (cases: readonly Case[]): string[] => cases.map((one) => JSON.stringify(one)).sort();

/** Compares every case of the measured table with the arithmetic. Returns the families in which writing goes on. */
function checked(plan: GridPlan): string[] {
  const { sites, levels, data } = plan.decision;
  const [sizes, level] = [sizesOf(plan), levels[0]!];
  const { name } = survivalWordingOf(en, plan);
  const indexOf = (id: string): number => sites.findIndex((site) => site.id === name(id));
  const caseOf = ({ kind, sites: hit, machine }: Failure): Case => ({
    kind,
    sites: hit.map(indexOf),
    ...(machine && { machineIn: indexOf(machine.replace(/-\d+$/, '')) }),
  });
  const table = tablesOf(plan)[0]!;
  for (const { family, outcomes } of table) {
    expect(listed(outcomes.map(({ failure }) => caseOf(failure)))).toEqual(
      listed(casesOf(sizes, family)),
    );
    for (const outcome of outcomes) {
      const { writing, stoppedSites, lostWrites, lossWindow, recovers } = outcome;
      const one = caseOf(outcome.failure);
      const where = JSON.stringify([level, data, sizes, outcome]);
      const stopped = stoppedSites.map(indexOf).sort((a, b) => a - b);
      expect(predict(sizes, level, one), where).toContainEqual({ stopped, writing });
      const isFinal = one.kind.startsWith('lost');
      expect(recovers, where).toBe(isFinal ? null : true);
      const leadsThere = level !== 'RAFT' || plan.leaderSite === one.sites[0];
      const destroys = isFinal && leadsThere && confirmsAlone(sizes, level, one.sites[0]!);
      expect(lossWindow > 0, where).toBe(destroys);
      // Under last write wins, an update overwrites later ones if a pause delayed it, or if its read missed them.
      const lastWriteWins = data !== 'merges' && !/RAFT|SERIAL/.test(level);
      if (!lastWriteWins || (one.kind !== 'paused' && !/ONE|TWO|THREE/.test(level)))
        expect(lostWrites > 0, where).toBe(destroys);
    }
  }
  return table.flatMap((row) => (survivalStatusOf(row, stopsWrites) === 'met' ? row.family : []));
}

function grown(file: DecisionFile, bySite: boolean): DecisionFile {
  const { sites, roundTripsMs } = file;
  if (!bySite)
    return { ...file, sites: sites.with(0, { ...sites[0]!, replicas: sites[0]!.replicas + 1 }) };
  return {
    ...file,
    sites: [...sites, { id: 'extra', replicas: 1, rate: 0 }],
    roundTripsMs: [...roundTripsMs!.map((row) => [...row, 33]), [...sites.map(() => 33), 0]],
  };
}

test.each(drawn(sized(3, 16 * LEVELS.length), 7))(
  'quorum arithmetic predicts what layout %i survives, also when it grows and after the proposed change',
  { timeout: 600_000 },
  (nth, drawnFile) => {
    const level = LEVELS[nth % LEVELS.length]!;
    const file = { ...drawnFile, levels: [level] };
    const plan = planOf(file);
    const survived = checked(plan);

    const larger = planOf(grown(file, nth % 2 === 0));
    const retained = survived.filter((family) => keepsWriting(sizesOf(larger), level, family));
    expect(checked(larger)).toEqual(expect.arrayContaining(retained));

    const proposed = planLayoutChange(plan.decision, level);
    const promised = level === 'ALL' ? [] : ['machine'];
    if (/^(RAFT|SERIAL|QUORUM)$/.test(level)) promised.push('site');
    expect(proposed ? checked(proposed) : survived).toEqual(expect.arrayContaining(promised));
  },
);
