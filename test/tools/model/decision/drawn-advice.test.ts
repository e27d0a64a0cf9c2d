import { expect, test } from 'vitest';
import {
  candidateLayoutChanges,
  planLayoutChange,
  stopsWrites,
} from '../../../../src/tools/model.ts';
import type { GridPlan } from '../../../../src/tools/model.ts';
import { changeBetween, measured, planOf } from './measured.ts';
import { losesWrites, outlives } from './quorum-model.ts';
import { drawn } from './topologies.ts';
import { sized } from '../../../tiers.ts';
import { keepsWriting } from '../survival/arithmetic.ts';

const RIVALS = ['SERIAL', 'LOCAL_SERIAL', 'QUORUM', 'LOCAL_QUORUM', 'TWO'] as const;

/** By the tests' own arithmetic: how many sites take confirmed money or stock with them, and how many stop the rest. */
function weaknessesOf({ decision, leaderSite }: GridPlan, level: string) {
  const sites = [...decision.sites.keys()];
  const losing = sites.filter((site) => losesWrites(decision, level, site, leaderSite));
  return {
    losing: decision.data === 'merges' ? 0 : losing.length,
    stopping: sites.filter((site) => !outlives(decision, level, site)).length,
  };
}

test.each(await drawn(sized(3, 200), 3))(
  'on layout %i, a recommended level misses no requirement, and a proposed change adds tolerance',
  { timeout: 300_000 },
  (nth, file) => {
    const levels = ['RAFT', RIVALS[nth % RIVALS.length]!] as const;
    const today = measured(planOf({ ...file, levels, keys: 400 }), ['siteLost'], nth + 1);
    const { plan, cells, recommendation } = today;
    const { chosen } = recommendation;
    const where = JSON.stringify(file);
    const isMerged = plan.decision.data === 'merges';
    if (chosen) {
      const weak = weaknessesOf(plan, chosen.level);
      const row = cells[levels.indexOf(chosen.level as 'RAFT')]!;
      const harm = row.map(
        (one) => one.doubledWrites + one.lostWrites - (isMerged ? one.destroyedWrites : 0),
      );
      expect([weak.losing, Math.max(...harm)], where).toEqual([0, 0]);
      expect(chosen.requirements.filter(({ status }) => status !== 'met')).toEqual([]);
      const fatal = chosen.survival[1]!.outcomes.filter(
        (outcome) => outcome.failure.kind === 'lost' && stopsWrites(outcome),
      );
      expect(fatal, where).toHaveLength(weak.stopping);
      const hasOneOrder = ['RAFT', 'SERIAL', 'LOCAL_SERIAL'].includes(chosen.level);
      expect(isMerged || hasOneOrder, where).toBe(true);
    } else expect(weaknessesOf(plan, 'RAFT').losing, where).toBeGreaterThan(0);

    const level = (chosen ?? candidateLayoutChanges(plan.decision, recommendation)[0]!.rows[0]!)
      .level;
    const before = weaknessesOf(plan, level);
    const proposed = planLayoutChange(plan.decision, level);
    const isFragile = !keepsWriting(plan.decision.sites, level, 'machine');
    const lacksSite = before.losing + before.stopping > 0;
    expect(proposed !== null, where).toBe(lacksSite || isFragile);
    if (!proposed) return;
    expect(weaknessesOf(proposed, level), where).toEqual({ losing: 0, stopping: 0 });
    const isThirdSite = lacksSite && plan.decision.sites.length === 2 && level !== 'TWO';
    expect(proposed.decision.sites.length > plan.decision.sites.length, where).toBe(isThirdSite);
    const after = measured(proposed, ['siteLost'], nth + 1);
    expect(changeBetween(today, after).isCure, where).toBe(true);
  },
);
