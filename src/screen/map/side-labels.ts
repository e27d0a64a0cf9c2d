/** What the map says about the sides of a partition: the colours of their value labels, and their own labels. */
import type { Scenario } from '../../engine/index.ts';
import type { Messages } from '../../i18n/en.ts';
import { rupees } from '../../i18n/format.ts';
import type { ChipModel, SignModel, Statement } from '../../map/render/map-model.ts';
import { textWidth } from '../../map/render/text-width.ts';
import { focusOf } from '../../app/run/focus.ts';
import type { Group, RunSummary, State } from '../../app/state/state.ts';
import { votesOf } from '../../worker/shared/groups.ts';
import type { RepairedSide } from '../../worker/shared/slice-types.ts';
import { amountAsked } from '../../wording/phone-text.ts';
import { sideName } from '../../wording/sides.ts';

/** True if the map shows a balance that clients read and pay from directly. */
export function isWallet(scenario: Scenario): boolean {
  const { kept, isRegister, isFlow, isBehindFlows } = focusOf(scenario);
  return kept === 'rupees' && isRegister && !isFlow && !isBehindFlows;
}

const liveOn = (signs: readonly SignModel[], { hosts }: Group, { keepers }: RunSummary) =>
  signs.filter(
    ({ host, lamp }) => hosts.includes(host) && keepers.includes(host) && lamp !== 'crashed',
  );

/** Gives each replica its side's colour while one side refuses or two sides differ, also just after the repair. */
export function withSideColours(
  signs: readonly SignModel[],
  slice: RunSummary,
): readonly SignModel[] {
  const sides = slice.repair?.sides ?? slice.groups;
  if (sides.length < 2) return signs;
  const live = sides.map((side) => liveOn(signs, side, slice)).filter(({ length }) => length > 0);
  // Sides differ if they share no value, so lag within a side changes nothing.
  const differ = live.some((one) =>
    live.some((other) => !one.some(({ value }) => other.some((sign) => sign.value === value))),
  );
  const isApart = slice.repair
    ? differ && signs.some(({ stale }) => stale)
    : differ || signs.some(({ lamp }) => lamp === 'refusing' || lamp === 'read-only');
  if (!isApart) return signs;
  return signs.map((sign) => {
    const side = sides.find(({ hosts }) => hosts.includes(sign.host));
    return side ? { ...sign, side: side.pattern } : sign;
  });
}

const widest = (...texts: readonly string[]): string =>
  texts.reduce((most, text) => (textWidth(text, 1) > textWidth(most, 1) ? text : most));

/** The widest texts that a side's label has in any mode, so that one place serves them all. */
function roomOf({ map }: Messages, wallet: boolean): Statement {
  const value = rupees(9000);
  return {
    full: widest(
      ...Object.values(map.statements),
      map.mustWait.full,
      map.lost({ n: 100, wallets: wallet }),
      map.noneLost,
    ),
    brief: widest(
      ...Object.values(map.statementsBrief),
      map.mustWait.brief,
      map.lostBrief({ n: 100 }),
    ),
    ...(wallet && {
      detail: widest(map.hides({ value }), map.paidHere({ from: 9000, paid: 900 })),
    }),
  };
}

function statementOf(
  { map }: Messages,
  { statement }: Group,
  wallets: readonly SignModel[],
  from: number | undefined,
  waits: boolean,
): Statement | null {
  if (statement === 'none') return null;
  if (statement === 'cannot-decide' && waits) return map.mustWait;
  const said = { full: map.statements[statement], brief: map.statementsBrief[statement] };
  const [first] = wallets;
  if (first?.refusal) return first.stale ? { ...said, detail: map.hides(first) } : said;
  if (from === undefined) return said;
  const paid = from - Math.min(...wallets.flatMap(({ amount }) => amount ?? []));
  return paid > 0 ? { ...said, detail: map.paidHere({ from, paid }) } : said;
}

function lossOf(
  { map }: Messages,
  { lost: n, examples }: RepairedSide,
  room: Statement,
): Statement {
  if (n === 0) return { full: map.noneLost, brief: map.lostBrief({ n }) };
  const amounts = examples
    .filter(({ op }) => op.f === 'update')
    .map((one) => rupees(amountAsked(one)));
  const detail = amounts
    .map((_, i) => [...amounts.slice(0, i + 1), ...(i + 1 < n ? ['…'] : [])].join(', '))
    .findLast((text) => textWidth(text, 1) <= textWidth(room.detail ?? '', 1));
  return {
    full: map.lost({ n, wallets: room.detail !== undefined }),
    brief: map.lostBrief({ n }),
    ...(detail && { detail }),
  };
}

/**
 * The labels of the partition's sides. After a repair that lost writes, they say which. `isSilent` hides what would give
 * away a prediction; `waits` is true if replicas without a quorum wait instead of refusing.
 */
export function sideLabels(
  words: Messages,
  { scenario, slice, openingStep }: Pick<State, 'scenario' | 'slice' | 'openingStep'>,
  signs: readonly SignModel[],
  { isSilent, waits }: { readonly isSilent: boolean; readonly waits: boolean },
): ChipModel[] {
  const repaired =
    !isSilent && slice.repair?.sides.some(({ lost }) => lost > 0) && slice.repair.sides;
  if (!repaired && slice.groups.length < 2) return [];
  const wallet = isWallet(scenario);
  const room = roomOf(words, wallet);
  const labelOf = (group: Group) => ({
    group: group.name,
    pattern: group.pattern,
    name: sideName(words, scenario, [group.name]),
    ...countsOf(words, group),
    room,
    hosts: group.hosts,
  });
  if (repaired)
    return repaired.map((side) => ({
      ...labelOf(side),
      statement: lossOf(words, side, room),
      fate: side.lost > 0 ? 'lost' : 'kept',
    }));
  return slice.groups.map((group) => {
    const live = liveOn(signs, group, slice);
    // The opening's story is about who answers, so its labels keep to that.
    const wallets = wallet && openingStep === null ? live : [];
    // A side's statement counts its crashed replicas too, so the side may be unable to answer after all.
    const isDown = group.hosts.every((id) =>
      signs.some(({ host, lamp }) => host === id && (lamp === 'crashed' || lamp === 'paused')),
    );
    const isUnable =
      isDown || (group.statement === 'can-decide' && !live.some(({ lamp }) => lamp === 'running'));
    return {
      ...labelOf(group),
      statement:
        isSilent || isUnable
          ? null
          : statementOf(words, group, wallets, slice.paidFrom?.[group.name], waits),
    };
  });
}

function countsOf(
  { map }: Messages,
  { copies, of, deciders, hosts }: Group,
): Pick<ChipModel, 'copies' | 'short'> {
  const votes = votesOf(deciders, hosts);
  if (votes.of === of) return { copies: map.ofCopies({ copies, of }), short: `${copies}/${of}` };
  if (votes.of > 1) return { copies: map.ofVotes(votes), short: `${votes.have}/${votes.of}` };
  // A service with one voter is primary-backup, so say whether this side has the primary instead of counting votes.
  const { hasPrimary, primary, noPrimary, noPrimaryBrief } = map.replication;
  return votes.have > 0
    ? { copies: hasPrimary, short: primary }
    : { copies: noPrimary, short: noPrimaryBrief };
}
