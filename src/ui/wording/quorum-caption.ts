/**
 * Builds the caption for a partition under read and write quorums R and W. It says which sides can
 * read, which can pay, and why.
 */
import { resolveServiceInMode, isSerialLevel } from '../../engine/internal.ts';
import { upperFirst } from '../text/datatypes/record.ts';
import type { Messages } from '../text/en.ts';
import { currentMode, showsQuorumLevels } from '../../app/run/main-service.ts';
import {
  followsQuorumRules,
  quorumSizesOf,
  displayedServiceSettings,
} from '../../worker/shared/groups.ts';
import { MAX_HEADLINE_LENGTH, workingHosts, workingSides } from './caption-facts.ts';
import { hasPlainWallets } from './plain-wallets.ts';
import type { CaptionInput, HeadlineAndLine } from './caption-facts.ts';
import { nonFaultAnomalyCause } from './outcome-caption.ts';
import { sideId, sideName, sideTitle } from './sides.ts';

interface QuorumSide {
  /**
   * The side's name, or null if the map has no name for the side. It is also null if the name is a
   * plural, because the sentences are written for a singular name.
   */
  readonly name: string | null;
  readonly replicaCount: number;
  readonly can: 'pay' | 'read' | 'nothing';
}

const CAN = { all: 'nothing', writes: 'read', none: 'pay' } as const;

function sidesOf(words: Messages, state: CaptionInput): QuorumSide[] {
  const { summary, scenario } = state;
  return workingSides(state).map((group) => {
    const working = workingHosts(state).filter((host) => group.hosts.includes(host));
    const name = sideName(words, scenario, [sideId(scenario, group)], 'sentence');
    const isPlural = name.includes(` ${words.and} `) || name === words.inGroup['other-racks'];
    return {
      name: isPlural || sideTitle(words, scenario, group) === words.map.rest ? null : name,
      replicaCount: working.filter((host) => summary.replicaHosts.includes(host)).length,
      can: CAN[summary.refusedByHost?.[working[0]!] ?? 'none'],
    };
  });
}

/**
 * Returns the quorum sizes R and W if they are all that matters: that is, if the number of replicas
 * on a side of the partition decides which requests the side can answer. Otherwise returns null.
 */
function plainQuorums(state: CaptionInput) {
  const { scenario } = state;
  const mode = currentMode(state);
  const service = displayedServiceSettings(scenario);
  const isDecidedByLevels =
    showsQuorumLevels(scenario, mode) &&
    hasPlainWallets(scenario) &&
    followsQuorumRules(scenario, mode) &&
    !service.policy &&
    service.dynamo?.maxAge === undefined;
  if (!isDecidedByLevels) return null;
  const { read, write, standIns } = quorumSizesOf(scenario, mode);
  const isPlain =
    read.where === 'anywhere' &&
    write.where === 'anywhere' &&
    !standIns &&
    !isSerialLevel(resolveServiceInMode('', service, mode).write);
  return isPlain ? { read: read.need, write: write.need } : null;
}

function headlineOf(
  words: Messages,
  state: CaptionInput,
  sides: readonly QuorumSide[],
  writeQuorum: number,
): string {
  const { headline } = words;
  const paying = sides.filter(({ can }) => can === 'pay');
  const reading = sides.filter(({ can }) => can === 'read');
  const naming = (
    [side, second]: readonly QuorumSide[],
    sentence: (p: { sideName: string }) => string,
    otherwise: string,
  ): string => {
    const text = side?.name && !second && upperFirst(sentence({ sideName: side.name }));
    return text && text.length <= MAX_HEADLINE_LENGTH ? text : otherwise;
  };
  const { distinctValueCount: balanceCount = 1 } = state.summary;
  if (paying.length === sides.length)
    return balanceCount > 1 ? headline.balances({ balanceCount }) : headline.allPay;
  if (reading.length === sides.length) return headline.onlyReads;
  if (paying.length + reading.length === 0) return headline.nobody;
  if (paying.length === 0) return naming(reading, headline.oneReads, headline.onlyReads);
  if (reading.length === 0) {
    const onlyOne = naming(paying, headline.onePays, headline.quorum);
    // A payment needs both a read and a write. A side that has a write quorum can therefore still
    // refuse payments, which would look like a bug. In that case the headline explains that the
    // side cannot read.
    const silent = sides.filter(({ can }) => can === 'nothing');
    const hasWriteQuorum = silent[0]!.replicaCount >= writeQuorum;
    return hasWriteQuorum ? naming(silent, headline.cannotRead, onlyOne) : onlyOne;
  }
  return naming(reading, headline.cannotPay, headline.someOnlyRead);
}

/**
 * Returns the caption for a partition that is the only fault, or null if R and W alone do not
 * explain what each side can do.
 */
export function quorumCaption(words: Messages, state: CaptionInput): HeadlineAndLine | null {
  const quorums = plainQuorums(state);
  const sides = quorums ? sidesOf(words, state) : [];
  if (!quorums || sides.length < 2) return null;
  const { quorumSides: text } = words;
  const headline = headlineOf(words, state, sides, quorums.write);
  // Among the sides that cannot pay, describe those that can at least read, if there are any. They
  // show the effect of the quorums best.
  const can = sides.some((side) => side.can === 'read') ? 'read' : 'nothing';
  const short = sides.filter((side) => side.can === can);
  if (short.length === 0) return [headline, text.enough(quorums)];
  const sizes = [...new Set(short.map(({ replicaCount }) => replicaCount))].sort((a, b) => a - b);
  const subject = { sideName: short.length === 1 ? short[0]!.name : null, sizes, ...quorums };
  const lacks =
    can === 'read' ? 'lacksWrite' : sizes.at(-1)! >= quorums.write ? 'lacksRead' : 'lacksBoth';
  const race = nonFaultAnomalyCause(state) === 'race' ? ` ${words.headline.race}` : '';
  return [headline, text[lacks](subject) + race];
}
