import type {
  QuorumAnalysis,
  PartitionAbility,
  HostGroupAbility,
  PartitionSideAbility,
} from '../../../engine/internal.ts';
import type { QuorumSettings } from '../../../app/run/tunable.ts';
import type { ModePresetField } from '../../../app/run/tuning.ts';
import type { PossibleOperations } from '../../../ui/text/grammar/en.ts';
import type { Messages } from '../../../ui/text/en.ts';
import type { TunableMessages } from './text/en.ts';
import { list } from '../../../ui/text/format.ts';
import { cutName, sideNameForTitle, nameOrId, placeName } from '../../../ui/text/names.ts';
import { COMPASS_DIRECTIONS } from '../../../ui/wording/sides.ts';

export function quorumOverlapText(text: TunableMessages, agreement: QuorumAnalysis): string {
  const writeQuorum = text.waits(agreement.write);
  const readQuorum = text.asks(agreement.read);
  const { shared: overlapSize, sharedAtHome, standIns, replicas } = agreement;
  if (sharedAtHome === 0) return text.misses({ writeQuorum, readQuorum });
  if (standIns) return text.standInsMiss({ writeQuorum, readQuorum });
  if (overlapSize === 0)
    return text.sharesAtHome({ writeQuorum, readQuorum, overlapSize: sharedAtHome });
  // The read and write quorums cannot share more replicas than the smaller quorum has. If the
  // guaranteed overlap is already that large, it is exact, so the text omits "at least".
  const all = Math.min(agreement.write.need, agreement.read.need);
  const overlapQualifier =
    overlapSize === replicas.length ? 'every' : overlapSize === all ? 'just' : 'atLeast';
  return text.shares({ writeQuorum, readQuorum, overlapSize, overlapQualifier });
}

const canOf = ({ powers: { read, write } }: HostGroupAbility): PossibleOperations =>
  read ? (write ? 'both' : 'read') : write ? 'write' : 'neither';

/**
 * Returns true if a side of a partition has only one host, and a compass direction as its name. The
 * text then uses the host's name instead, as the map does.
 */
const isLone = ({ name, parts }: PartitionSideAbility): boolean =>
  COMPASS_DIRECTIONS.includes(name) && parts.flatMap(({ hosts }) => hosts).length === 1;

/**
 * Returns the name of `part`, a group of hosts on one side of a partition. Usually the part is the
 * whole side, and gets the side's name. But a side is split into several parts if only some of its
 * hosts can read or write. Each part is then named by listing its hosts.
 */
function sideName(
  words: Messages,
  text: TunableMessages,
  {
    side,
    part,
    total: totalReplicas,
    all,
  }: { side: PartitionSideAbility; part: HostGroupAbility; total: number; all: boolean },
): string {
  if (side.parts.length > 1) {
    return list(
      part.hosts.map((host) => placeName(words, host)),
      words.and,
    );
  }
  const { replicaCount, standIns: fallbackCount } = side;
  const name = all
    ? text.others
    : sideNameForTitle(words, isLone(side) ? part.hosts[0]! : side.name);
  return text.side({ sideName: name, replicaCount, totalReplicas, fallbackCount });
}

/** An unnamed partition side is described by listing up to this many sites. With more, it is called "the others". */
const MAX_LISTED_SITES = 3;

function othersOf({ sides }: PartitionAbility): PartitionSideAbility | undefined {
  const places = ({ parts }: PartitionSideAbility): number =>
    parts.reduce((count, { hosts }) => count + hosts.length, 0);
  const long = sides.filter(
    (side) => (side.name.includes('+') || sides.some(isLone)) && places(side) > MAX_LISTED_SITES,
  );
  return long.length === 1 ? long[0] : undefined;
}

/** Describes which sides can still read and write during the partition `cut`. */
export function partitionAbilitiesText(
  words: Messages,
  text: TunableMessages,
  cut: PartitionAbility,
  total: number,
): string {
  // Some partitions have their own opening phrase, e.g. "If the island city is cut off".
  const opening = Object.hasOwn(text.ifCut, cut.id)
    ? nameOrId(text.ifCut, cut.id)
    : text.ifCutOther({ cutName: cutName(words, cut.id) });
  if (cut.sides.length < 2)
    return text.cutLine({ conditionText: opening, sideAbilitiesText: text.goesRound });
  const others = othersOf(cut);
  const alike = new Map<PossibleOperations, string[]>();
  let plural = new Set<PossibleOperations>();
  for (const side of cut.sides) {
    for (const part of side.parts) {
      const can = canOf(part);
      alike.set(can, [
        ...(alike.get(can) ?? []),
        sideName(words, text, { side, part, total, all: side === others }),
      ]);
      if (side.parts.length > 1 && part.hosts.length > 1) plural = plural.add(can);
    }
  }
  const clauses = [...alike].map(([allowedOperations, subjects], i) =>
    text.can({
      sideNames: list(subjects, words.and),
      allowedOperations,
      isPlural: subjects.length > 1 || plural.has(allowedOperations),
      isRepeatedPhrase: i > 0,
    }),
  );
  return text.cutLine({ conditionText: opening, sideAbilitiesText: clauses.join('; ') });
}

/**
 * Returns true if one of the scenario's predefined partitions lets more than one side both read and
 * write.
 */
export function allowsSplitBrain({ cuts }: QuorumAnalysis): boolean {
  const pays = ({ parts }: PartitionSideAbility): boolean =>
    parts.some(({ powers }) => powers.read && powers.write);
  return cuts.some(({ sides }) => sides.filter(pays).length > 1);
}

/**
 * The mode's settings that the quorum tab edits. Hinted handoff and anti-entropy are switched in
 * the Safeguards tab instead.
 */
export type QuorumField = Exclude<
  ModePresetField,
  'dynamo.hintedHandoff' | 'dynamo.antiEntropyInterval'
>;

export function quorumSettingText(
  text: TunableMessages,
  field: QuorumField,
  values: QuorumSettings,
): string {
  switch (field) {
    case 'read':
    case 'write':
      return String(values[field]);
    case 'quorum':
      return text[`${values.quorum}Term`];
    case 'readRepair':
      return text.repairs[values.readRepair];
    case 'dynamo.timestampSource':
      return text.stamps[values[field]];
  }
}
