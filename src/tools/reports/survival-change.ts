/**
 * Describes a proposed change to the layout of machines, and which failures the layout would
 * survive after that change.
 */
import {
  DEFAULT_SURVIVAL_GOAL,
  familiesOfGoal,
  familiesSurvivedOnlyBy,
  goalStatusOf,
  losesWrites,
  stopsWrites,
  survivalStatusOf,
} from '../model.ts';
import type { SurvivalTable } from '../model.ts';
import { shortDuration } from '../../ui/text/format.ts';
import type { SurvivalMessages } from '../test-layout/text/survival/en.ts';
import {
  capitaliseFirstLetter,
  survivalSummaryTexts,
  worstHarmText,
  joinSentences,
  survivesClause,
} from './survival.ts';
import type { SurvivalWording } from './survival.ts';

/** Formats a layout as a list such as "Mumbai 3, Delhi 2". */
export const machineCountsText = (
  layout: readonly (readonly [name: string, machines: number])[],
): string => layout.map(([name, machines]) => `${name}\u00a0${machines}`).join(', ');

type Layout = Parameters<typeof machineCountsText>[0];

/**
 * Describes a change of layout as one action, such as adding a machine to each site. If no single
 * action covers the change, lists the new number of machines at each site.
 */
export function layoutActionText({ change }: SurvivalMessages, from: Layout, to: Layout): string {
  const before = new Map(from);
  const added = to
    .map(([name, n]) => [name, n - (before.get(name) ?? 0)] as const)
    .filter(([, n]) => n !== 0);
  if (!added[0]) return '';
  const [name, machineCount] = added[0];
  if (added.length === 1)
    return change.add({ machineCount, where: before.has(name) ? name : change.newSite });
  const isEven =
    to.every(([site]) => before.get(site)) &&
    added.length === to.length &&
    added.every(([, n]) => n === machineCount);
  return isEven ? change.add({ machineCount, where: change.eachSite }) : machineCountsText(to);
}

/**
 * Describes a recommended change and its measured effect, by comparing the survival tables from
 * `before` and `after` the change.
 */
export function changeEffectText(
  w: SurvivalWording,
  change: string,
  before: SurvivalTable,
  after: SurvivalTable,
  isOptional: boolean,
) {
  const { optional, smallest, measured, stillLoses } = w.text.change;
  const good = survivesClause(w, after, familiesSurvivedOnlyBy(after, before));
  const spoilt = after.find(({ family }) => familiesSurvivedOnlyBy(before, after).includes(family));
  const bad = spoilt && survivalStatusOf(spoilt) === 'missed' && worstHarmText(w, spoilt);
  const result =
    (good && bad ? w.text.but({ good, bad }) : good) || survivalSummaryTexts(w, after).whole;
  const losing = after.find(({ outcomes }) => outcomes.some(losesWrites));
  const loss = losing && worstHarmText(w, losing, true);
  return joinSentences(
    (isOptional ? optional : smallest)({ change }),
    measured({ result }),
    loss && !result.includes(loss) && stillLoses({ loss }),
  );
}

/**
 * Returns the text to show when no change of layout is proposed: either `goal` is already met, or
 * no change was found that meets it.
 */
export function noLayoutChangeText(
  { text }: SurvivalWording,
  rows: SurvivalTable,
  goal = DEFAULT_SURVIVAL_GOAL,
): string {
  const met = capitaliseFirstLetter(text.change.needless({ goal: text.survived[goal] }));
  const waits = rows
    .filter((row) => familiesOfGoal(goal).includes(row.family) && row.outcomes.some(stopsWrites))
    .map(({ lateWrite }) => lateWrite ?? NaN);
  const wait = Math.max(...waits);
  const missed = joinSentences(
    text.change.none,
    wait > 0 && text.late({ time: shortDuration(wait) }),
  );
  return { met, missed, 'not-tested': '' }[goalStatusOf(rows, goal)];
}
