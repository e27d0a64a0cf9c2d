/**
 * Describes the proposed change to the layout of replicas: its effect, its cost, and its
 * assumptions.
 */
import { isUserSupplied, isInIndia, roundToTwoFigures } from '../../model.ts';
import type { DecisionInput, LayoutChange, LevelAssessment } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { rupees } from '../../../ui/text/format.ts';
import {
  formatHoursEstimate,
  formatRoughHours,
  formatRoughRupees,
  formatRupeeEstimate,
} from './rounding.ts';
import {
  decisionLevelName,
  failureHoursText,
  failureHoursListText,
  latencyText,
  joinSentences,
} from './text.ts';
import { writeP99Text } from './text.ts';
import type { MeasuredGrid } from './text.ts';

function addedLossText(text: DecideMessages, { yearlySaving: { low, value, high } }: LayoutChange) {
  if (high > 0 || Math.round(value) >= 0) return null;
  const loss = { low: Math.abs(high), value: -value, high: -low };
  return text.extra.addsLoss({ loss: formatRupeeEstimate(text, loss) });
}

function savingText(text: DecideMessages, { yearlySaving: { low, value, high } }: LayoutChange) {
  const range = text.range({ from: formatRoughRupees(low), to: formatRoughRupees(high) });
  const { saves, noSaving, withinNoise } = text.extra;
  if (low >= 0 || high <= 0)
    return saves({ saving: formatRupeeEstimate(text, { low, value, high }) });
  return saves({
    saving:
      value > 0 ? withinNoise({ saving: formatRoughRupees(value), range }) : noSaving({ range }),
  });
}

/**
 * Says whether the change of layout pays for itself. If that depends on how many hours a year a
 * site is lost, the text gives the break-even number of hours instead of advising against the
 * change.
 */
function paybackText(text: DecideMessages, today: DecisionInput, change: LayoutChange): string {
  const { yearlyCost, yearlySaving, paysFromLostHours: from } = change;
  if (yearlySaving.low > yearlyCost) return text.extra.pays;
  if (from === null) return text.extra.unpriced;
  if (from <= today.hours.siteLost) return text.extra.unclear;
  return text.extra.paysFrom({
    hours: formatRoughHours(text, from),
    given: failureHoursText(text, today, 'siteLost'),
  });
}

/**
 * Describes the cost and the saving of a change. A change that is needed to meet a requirement is
 * not optional, so no payback is given for it.
 */
function priceText(
  text: DecideMessages,
  today: DecisionInput,
  before: LevelAssessment,
  change: LayoutChange,
): string {
  const { extra } = text;
  const { yearlyCost, isCure } = change;
  const missed = before.requirements.flatMap(({ id, status }) =>
    status === 'missed' ? text.requirements[id] : [],
  );
  const cost = yearlyCost > 0 ? extra.costs({ cost: rupees(yearlyCost) }) : extra.noMachines;
  // Omit the saving if the level cannot serve today's traffic, because there is then no current
  // cost to compare with.
  const saving = !before.shortfall && (addedLossText(text, change) ?? savingText(text, change));
  return missed.length > 0
    ? joinSentences(extra.needed({ requirements: missed.join('; ') }), cost, saving)
    : joinSentences(cost, saving, isCure && paybackText(text, today, change));
}

/**
 * Formats the range of round-trip times between the witness and the other sites. The witness is the
 * site that the change adds, and is always last in the list.
 */
export function witnessRoundTripsText(
  text: DecideMessages,
  { roundTripsMs }: DecisionInput,
): string {
  const trips = roundTripsMs.at(-1)!.slice(0, -1);
  const from = latencyText(text, Math.min(...trips));
  const to = latencyText(text, Math.max(...trips));
  return from === to ? from : text.range({ from, to });
}

/**
 * Returns the effect and cost of the proposed change of layout (`result`), and its assumptions
 * (`note`). Returns null if no change is proposed.
 */
export function layoutChangeText(text: DecideMessages, outcome: MeasuredGrid) {
  const { plan: today, change, recommendation } = outcome;
  if (!change) return null;
  const { plan, row, standing } = change;
  const { sites, data } = plan.decision;
  const { extra } = text;
  const before = recommendation.standings.find(({ level }) => level === standing.level)!;
  const hasWitness = sites.length > today.decision.sites.length;
  const fits = !standing.ruledOutBecause;
  const result = joinSentences(
    fits &&
      isUserSupplied(today.decision, 'hours') &&
      extra.effect({
        level: decisionLevelName(text, standing.level),
        hours: formatHoursEstimate(text, standing.downHours),
        hoursNow: formatHoursEstimate(text, before.downHours),
        p99: writeP99Text(text, plan, standing.writeP99),
        p99Now: writeP99Text(text, today, before.writeP99),
      }),
    fits && priceText(text, today.decision, before, change),
    change.isCure &&
      !before.shortfall &&
      change.returnOnCost !== null &&
      extra.returns({
        percent: String(roundToTwoFigures(Math.round(100 * change.returnOnCost))),
        saving: formatRoughRupees(change.yearlySaving.value),
        cost: rupees(change.yearlyCost),
      }),
  );
  const note = joinSentences(
    extra.runs({ runCount: row[0]!.runs }),
    fits &&
      extra[isUserSupplied(today.decision, 'hours') ? 'ownHours' : 'sameHours']({
        hours: failureHoursListText(text, plan.decision.hours),
      }),
    hasWitness && extra.assumed({ trips: witnessRoundTripsText(text, plan.decision) }),
    hasWitness && fits && plan.decision.prices.changeYear === 0 && extra.onlyMachines,
    hasWitness && data === 'money' && isInIndia(sites.at(-1)!) && extra.residency,
  );
  return { result, note };
}
