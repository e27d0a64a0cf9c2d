/**
 * Builds what the map shows about the sides of a partition: the colours of the replicas' labels,
 * and a label for each side.
 */
import type { Scenario } from '../../../engine/internal.ts';
import type { Messages } from '../../text/en.ts';
import { rupees } from '../../text/format.ts';
import type { SideLabelModel, SignModel, LabelVariants } from '../render/map-model.ts';
import { textWidth } from '../render/text-width.ts';
import { displayedDataOf } from '../../../app/run/focus.ts';
import type { PartitionSide, RunSummary, State } from '../../../app/state/state.ts';
import { countVoters } from '../../../worker/shared/groups.ts';
import type { RepairedSide } from '../../../worker/shared/summary-types.ts';
import { requestedAmountOf } from '../../wording/phone-text.ts';
import { sideTitle } from '../../wording/sides.ts';
import { inOpening } from '../../../app/player/guided.ts';

/** Returns whether the map shows a balance that clients read and pay from directly. */
export function isWalletScenario(scenario: Scenario): boolean {
  const { valueKind, isRegister, isFlow, isBehindFlows } = displayedDataOf(scenario);
  return valueKind === 'rupees' && isRegister && !isFlow && !isBehindFlows;
}

const liveOn = (
  signs: readonly SignModel[],
  { hosts }: PartitionSide,
  { replicaHosts }: RunSummary,
) =>
  signs.filter(
    ({ host, statusLight }) =>
      hosts.includes(host) && replicaHosts.includes(host) && statusLight !== 'crashed',
  );

/**
 * Colours each sign (replica label) by its side of the partition, but only while a side refuses
 * requests or two sides hold different values. After the partition heals, the colours stay until
 * the values agree again.
 */
export function withSideColours(
  signs: readonly SignModel[],
  summary: RunSummary,
): readonly SignModel[] {
  const sides = summary.recentRepair?.sides ?? summary.groups;
  if (sides.length < 2) return signs;
  const live = sides.map((side) => liveOn(signs, side, summary)).filter(({ length }) => length > 0);
  // `differ` is true if some two sides have no value in common. Comparing individual replicas would
  // not work, because replication lag makes values differ even within one side.
  const differ = live.some((side) =>
    live.some((other) => !side.some(({ value }) => other.some((sign) => sign.value === value))),
  );
  const isApart = summary.recentRepair
    ? differ && signs.some(({ stale }) => stale)
    : differ ||
      signs.some(({ statusLight }) => statusLight === 'refusing' || statusLight === 'read-only');
  if (!isApart) return signs;
  return signs.map((sign) => {
    const side = sides.find(({ hosts }) => hosts.includes(sign.host));
    return side ? { ...sign, side: side.sideColour } : sign;
  });
}

const widest = (...texts: readonly string[]): string =>
  texts.reduce((most, text) => (textWidth(text, 1) > textWidth(most, 1) ? text : most));

/**
 * Returns the widest texts that a side's label can have in any mode. Space is reserved for them, so
 * that the label never has to move.
 */
function widestStatementOf({ map }: Messages, wallet: boolean): LabelVariants {
  const value = rupees(9000);
  return {
    full: widest(
      ...Object.values(map.statements),
      map.mustWait.full,
      map.lost({ lostWriteCount: 100, isMoney: wallet }),
      map.noneLost,
    ),
    brief: widest(
      ...Object.values(map.statementsBrief),
      map.mustWait.brief,
      map.lostBrief({ lostWriteCount: 100 }),
    ),
    ...(wallet && {
      detail: widest(map.hides({ value }), map.paidHere({ startBalance: 9000, paid: 900 })),
    }),
  };
}

function statementOf(
  { map }: Messages,
  { ability, voterSets, hosts }: PartitionSide,
  wallets: readonly SignModel[],
  startBalance: number | undefined,
  waits: boolean,
): LabelVariants | null {
  if (ability === 'none') return null;
  if (ability === 'cannot-decide' && waits) return map.mustWait;
  const brief = map.statementsBrief[ability];
  // Do not mention a quorum if this side has a primary. A primary serves requests without a quorum,
  // which is why both sides can serve requests in a split brain.
  const isPrimary = ability === 'can-decide' && countVoters(voterSets, hosts).total === 1;
  const text = { full: isPrimary ? brief : map.statements[ability], brief };
  const [first] = wallets;
  if (first?.refusalText) return first.stale ? { ...text, detail: map.hides(first) } : text;
  if (startBalance === undefined) return text;
  const paid = startBalance - Math.min(...wallets.flatMap(({ amount }) => amount ?? []));
  return paid > 0 ? { ...text, detail: map.paidHere({ startBalance, paid }) } : text;
}

function lossOf(
  { map }: Messages,
  { lostWriteCount, exampleWrites }: RepairedSide,
  widestStatement: LabelVariants,
): LabelVariants {
  if (lostWriteCount === 0) return { full: map.noneLost, brief: map.lostBrief({ lostWriteCount }) };
  const amounts = exampleWrites
    .filter(({ op }) => op.f === 'update')
    .map((operation) => rupees(requestedAmountOf(operation)));
  const detail = amounts
    .map((_, i) =>
      [...amounts.slice(0, i + 1), ...(i + 1 < lostWriteCount ? ['…'] : [])].join(', '),
    )
    .findLast((text) => textWidth(text, 1) <= textWidth(widestStatement.detail ?? '', 1));
  return {
    full: map.lost({ lostWriteCount, isMoney: widestStatement.detail !== undefined }),
    brief: map.lostBrief({ lostWriteCount }),
    ...(detail && { detail }),
  };
}

/**
 * Returns the count texts for a side that has a replica down, or null if all its replicas are up.
 * Only replicas that are up are counted, because only they can form a quorum.
 */
function upCountsOf(
  { map }: Messages,
  { voterSets, hosts }: PartitionSide,
  { downHosts }: RunSummary,
) {
  const up = countVoters(
    voterSets,
    hosts.filter((host) => !downHosts.includes(host)),
  );
  return up.have < countVoters(voterSets, hosts).have
    ? { replicaCountText: map.ofUp(up), shortCountText: `${up.have}/${up.total}` }
    : null;
}

/**
 * Returns what a side's working replicas can actually do. `PartitionSide.ability` considers only the cut,
 * and not crashes or other faults.
 */
function abilityOf(
  { ability, hosts }: PartitionSide,
  { downHosts, refusedByHost, unansweredByHost }: RunSummary,
): PartitionSide['ability'] {
  const up = hosts.filter((host) => !downHosts.includes(host));
  if (ability === 'none' || up.length === 0) return 'none';
  const refused = up.map((host) => refusedByHost?.[host]);
  if (refused.every((what) => what === 'all')) return 'cannot-decide';
  if (refused.every((what) => what === 'writes')) return 'only-checks';
  const isSilent = up.every((host, at) => refused[at] ?? unansweredByHost?.[host]);
  return isSilent && ability === 'can-decide' ? 'none' : ability;
}

function nameAndSize(
  words: Messages,
  scenario: Scenario,
  summary: RunSummary,
  group: PartitionSide,
) {
  return {
    group: group.name,
    sideColour: group.sideColour,
    name: sideTitle(words, scenario, group),
    ...countsOf(words, group, summary),
    hosts: group.hosts,
  };
}

/**
 * Builds the labels of a partition's sides for free play. Each label shows only the side's name and
 * size. What happens on each side is already explained by the column beside the map and by the grid
 * of writes.
 */
export function freePlaySideLabels(
  words: Messages,
  { scenario, summary }: Pick<State, 'scenario' | 'summary'>,
): SideLabelModel[] {
  const { groups } = summary;
  if (groups.length < 2) return [];
  return groups.map((group) => {
    const { replicaCount: replyCount, totalReplicas, voterSets, hosts } = group;
    const up = upCountsOf(words, group, summary);
    const size = up?.replicaCountText ?? words.map.gathered({ replyCount, totalReplicas });
    const allVote = countVoters(voterSets, hosts).total === totalReplicas;
    return {
      ...nameAndSize(words, scenario, summary, group),
      ...((allVote || up) && { replicaCountText: size, shortCountText: size }),
      statement: null,
      widestStatement: null,
    };
  });
}

/**
 * Builds the sides' labels for guided play, which also say what each side can do. If writes were
 * lost when the partition healed, the labels say which ones.
 *
 * `isSilent` hides text that would give away the answer to a prediction. `waits` is true if
 * replicas without a quorum make requests wait instead of refusing them.
 */
export function guidedSideLabels(
  words: Messages,
  { scenario, summary, guided }: Pick<State, 'scenario' | 'summary' | 'guided'>,
  signs: readonly SignModel[],
  { isSilent, waits }: { readonly isSilent: boolean; readonly waits: boolean },
): SideLabelModel[] {
  const repaired =
    !isSilent &&
    summary.recentRepair?.sides.some(({ lostWriteCount }) => lostWriteCount > 0) &&
    summary.recentRepair.sides;
  if (!repaired && summary.groups.length < 2) return [];
  const wallet = isWalletScenario(scenario);
  const widestStatement = widestStatementOf(words, wallet);
  const labelOf = (group: PartitionSide) => ({
    ...nameAndSize(words, scenario, summary, group),
    widestStatement,
  });
  if (repaired)
    return repaired.map((side) => ({
      ...labelOf(side),
      statement: lossOf(words, side, widestStatement),
      writesOutcome: side.lostWriteCount > 0 ? 'lost' : 'kept',
    }));
  return summary.groups.map((group) => {
    const live = liveOn(signs, group, summary);
    // Leave out balances during the opening (the guided introduction), which is only about which
    // side answers.
    const wallets = wallet && !inOpening({ guided }) ? live : [];
    const side = { ...group, ability: abilityOf(group, summary) };
    return {
      ...labelOf(group),
      ...upCountsOf(words, group, summary),
      statement: isSilent
        ? null
        : statementOf(words, side, wallets, summary.startBalanceBySide?.[group.name], waits),
    };
  });
}

function countsOf(
  { map }: Messages,
  { replicaCount, totalReplicas, voterSets, hosts }: PartitionSide,
  { replication }: RunSummary,
): Pick<SideLabelModel, 'replicaCountText' | 'shortCountText'> {
  const votes = countVoters(voterSets, hosts);
  if (votes.total === totalReplicas)
    return {
      replicaCountText: map.ofReplicas({ replicaCount, totalReplicas }),
      shortCountText: `${replicaCount}/${totalReplicas}`,
    };
  if (votes.total > 1)
    return { replicaCountText: map.ofVotes(votes), shortCountText: `${votes.have}/${votes.total}` };
  // A service with one voter is primary-backup, so say whether this side has the primary instead of counting votes.
  const { hasPrimary, primary, noPrimary, noPrimaryBrief } = map.replication;
  // Use the replicas' roles if they are known. A side can contain the only voter and still have no
  // primary, while that voter is preparing to take over.
  const isLed = replication
    ? hosts.some((host) => replication[host]?.role === 'primary')
    : votes.have > 0;
  return isLed
    ? { replicaCountText: hasPrimary, shortCountText: primary }
    : { replicaCountText: noPrimary, shortCountText: noPrimaryBrief };
}
