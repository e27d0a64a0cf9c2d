/** What losing a data centre would do, and what one more would cost and save. */
import { isInIndia } from '../../../engine/internal.ts';
import type { CellSummary, GridPlan, LevelRanking } from '../../../engine/internal.ts';
import type { DecideMessages } from '../../../i18n/decide/en.ts';
import { rupees } from '../../../i18n/format.ts';
import { hoursEstimate, roughRupees, rupeeEstimate } from './rounding.ts';
import { decisionLevelName, latencyText, recoveryTime, siteNames, writeP99Text } from './text.ts';
import type { MeasuredGrid, WordedNote } from './text.ts';

export function siteLossText(
  text: DecideMessages,
  plan: GridPlan,
  { sitesWithUnreplicatedWrites }: LevelRanking,
  row: readonly CellSummary[],
): string {
  const losses = row.flatMap(({ recovery }, i) =>
    recovery ? { ...recovery, site: plan.columns[i]!.affectedSites[0]! } : [],
  );
  const names = (sites: readonly number[]) => siteNames(text, plan, sites);
  const fatal = losses.filter(({ rtoMs }) => rtoMs === Infinity).map(({ site }) => site);
  const longest = (figure: 'rpoMs' | 'rtoMs') => Math.max(...losses.map((one) => one[figure]));
  const data =
    sitesWithUnreplicatedWrites.length > 0
      ? text.siteLoss.loses({
          names: names(sitesWithUnreplicatedWrites),
          rpo: recoveryTime(text, longest('rpoMs')),
        })
      : text.siteLoss.keeps;
  if (fatal.length > 0) return `${data} ${text.siteLoss.stops({ names: names(fatal) })}`;
  const rto = longest('rtoMs');
  const remote = plan.decision.sites.flatMap(({ replicas }, i) => (replicas === 0 ? i : []));
  return [
    data,
    rto === 0 ? text.siteLoss.continues : text.siteLoss.resumes({ rto: recoveryTime(text, rto) }),
    remote.length > 0 && text.siteLoss.noFailover({ names: names(remote) }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** True if the recommended level can lose confirmed writes with a site today, and cannot with the witness. */
export const witnessPreventsLoss = ({
  recommendation: { chosen },
  extraSite,
}: MeasuredGrid): boolean =>
  Boolean(chosen?.sitesWithUnreplicatedWrites.length) &&
  extraSite?.standing.sitesWithUnreplicatedWrites.length === 0;

/** A warning for each level that is recommended, or ruled out, with writes that one data centre alone confirms. */
export const siteLossWarnings = ({ plan, recommendation }: MeasuredGrid): WordedNote[] =>
  recommendation.standings
    .filter(
      (one) =>
        one.ruledOutBecause === 'site-loss' ||
        (one === recommendation.chosen && one.sitesWithUnreplicatedWrites.length > 0),
    )
    .map(({ level, sitesWithUnreplicatedWrites }) => ({
      kind: 'site-loss',
      parameters: {
        level,
        names: sitesWithUnreplicatedWrites.map((i) => plan.decision.sites[i]!.id).join(', '),
      },
    }));

export function extraSiteText(text: DecideMessages, outcome: MeasuredGrid) {
  const { plan: today, extraSite, recommendation } = outcome;
  const { chosen } = recommendation;
  if (!extraSite || !chosen) return null;
  const { plan, row, standing, yearlyCost, yearlySaving } = extraSite;
  const { sites, roundTripsMs, data } = plan.decision;
  const witness = sites.at(-1)!;
  const trips = roundTripsMs.at(-1)!.slice(0, -1);
  const [from = '', to = ''] = [Math.min(...trips), Math.max(...trips)].map((ms) =>
    latencyText(text, ms),
  );
  const { extra } = text;
  const range = text.range({
    from: roughRupees(yearlySaving.low),
    to: roughRupees(yearlySaving.high),
  });
  const site = { replicas: witness.replicas, cost: rupees(yearlyCost) };
  const loss = {
    low: Math.abs(yearlySaving.high),
    value: -yearlySaving.value,
    high: -yearlySaving.low,
  };
  const level = decisionLevelName(text, chosen.level);
  const payback =
    yearlySaving.low > yearlyCost
      ? extra.pays
      : yearlySaving.high < yearlyCost
        ? extra.doesNotPay
        : extra.unclear;
  const [result = '', note = ''] = [
    [
      yearlySaving.high <= 0 && Math.round(yearlySaving.value) < 0
        ? extra.addsLoss({ ...site, loss: rupeeEstimate(text, loss) })
        : extra.money({
            ...site,
            saving:
              yearlySaving.low < 0 && yearlySaving.high > 0
                ? extra.noSaving({ range })
                : rupeeEstimate(text, yearlySaving),
          }),
      chosen.level.startsWith('LOCAL_') ? extra.unused({ level }) : payback,
      witnessPreventsLoss(outcome) && extra.unpriced,
      extra.effect({
        level,
        hours: hoursEstimate(text, standing.downHours),
        hoursNow: hoursEstimate(text, chosen.downHours),
        p99: writeP99Text(text, plan, standing.writeP99),
        p99Now: writeP99Text(text, today, chosen.writeP99),
      }),
      standing.shortfall && extra.noLongerFits,
      `${extra.ifLost} ${siteLossText(text, plan, standing, row)}`,
    ],
    [
      extra.assumed({
        trips: from === to ? from : text.range({ from, to }),
        runCount: row[0]!.runs,
      }),
      data === 'money' && isInIndia(witness) && extra.residency,
    ],
  ].map((all) => all.filter(Boolean).join(' '));
  return { result, note };
}
