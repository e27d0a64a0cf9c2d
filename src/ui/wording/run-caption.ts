/**
 * Builds the caption that describes the run during free play. The caption says what is wrong with
 * the system now. If nothing is wrong, it says what the last fault did.
 *
 * `situationCaption` picks the most urgent subject, in this order:
 * - split brain or a double vote
 * - an election or overload
 * - the active faults, with a detailed caption if they are all of one kind, and a combined caption
 *   otherwise
 * - `healthyCaption`, if there is no fault
 *
 * A caption must be true for any combination of faults. So the function for a specific caption
 * returns null when that caption does not apply, and a more general one is used instead.
 */
import {
  isBlockchainMode,
  isSerialLevel,
  raftTiming,
  runsUserCode,
  SECOND,
  isMajority,
} from '../../engine/internal.ts';
import type { Messages } from '../text/en.ts';
import { placeName } from '../text/names.ts';
import { otherShardsOf } from '../../app/run/focus.ts';
import { currentMode, hasConsistencyLevels, isConsensusMode } from '../../app/run/main-service.ts';
import type { PartitionSide, State } from '../../app/state/state.ts';
import { isPlayground } from '../../app/state/destinations.ts';
import {
  enabledBugs,
  followsQuorumRules,
  displayedServiceSettings,
  countVoters,
} from '../../worker/shared/groups.ts';
import {
  cutOffPartName,
  majoritySide,
  hostNameList,
  refusalsOf,
  isOutageMeasured,
  availabilitySinceLatestFault,
  workingHosts,
  workingSides,
  withoutHosts,
} from './caption-facts.ts';
import { hasPlainWallets } from './plain-wallets.ts';
import type { HeadlineAndLine, CaptionInput } from './caption-facts.ts';
import {
  nonFaultAnomalyCause,
  faultEffectText,
  healthyCaption,
  leaderlessText,
  userAnomalyText,
} from './outcome-caption.ts';
import type { CaptionText } from '../../app/player/script.ts';
import { plainCaption } from './caption-text.ts';
import { faultCaption } from './fault-caption.ts';
import { quorumCaption } from './quorum-caption.ts';
import { sideId, sideName } from './sides.ts';
import { describeActiveFaults, isOneWay } from './fault-sentences.ts';
import type { FaultDescription } from './fault-sentences.ts';
import {
  lostQuorum,
  majorityQuorumOf,
  missedHeartbeatsText,
  missingQuorumText,
  hostsWithoutReplicaText,
  slownessText,
} from './quorum-sentences.ts';
import { latestMissedTargetText } from './miss-text.ts';
import { unansweredPaymentCaption } from './payment-caption.ts';
import type { FaultEffects } from '../../worker/shared/situation.ts';

/**
 * For this long after a fault, the caption describes only the election. That is enough time for one
 * election. If voting lasts longer, the faults are causing repeated elections, so the caption names
 * the faults too.
 */
const ELECTION_TIME = 4.5 * SECOND;
/** The number of characters that fit in the line under a headline. */
const LINE_LENGTH = 140;

const sentencesOf = (faults: readonly FaultDescription[]): string =>
  faults.map(({ sentence }) => sentence).join(' ');

type CaptionState = CaptionInput & Pick<State, 'guided' | 'rewinding' | 'seekStatus'>;

/**
 * Returns the caption to show now: the guided script's caption if there is one, and otherwise one
 * that describes the run.
 */
export function currentCaption(
  words: Messages,
  state: CaptionState,
  namesOnlyFaults = false,
): CaptionText {
  const { guided } = state;
  return (
    guided?.script.captionText?.(words, guided, state) ?? freeText(words, state, namesOnlyFaults)
  );
}

function freeText(words: Messages, state: CaptionState, namesOnlyFaults: boolean): CaptionText {
  if (state.rewinding) return plainCaption(words.free.replaying);
  if (state.seekStatus !== null) return plainCaption(words.free.replayingMoment);
  if (namesOnlyFaults) return faultCaption(words, state);
  const [headline, line] = captionOfRun(words, state);
  return hasPlainWallets(state.scenario) ? plainCaption(headline, line) : plainCaption(line);
}

/** Returns the headline and second line that describe the run's current situation. */
export function captionOfRun(words: Messages, state: CaptionInput): HeadlineAndLine {
  const own = hasPlainWallets(state.scenario) ? unansweredPaymentCaption(words, state) : null;
  const [headline, line] = own ?? situationCaption(words, state);
  const miss = latestMissedTargetText(words, state);
  if (miss === null) return [headline, line];
  if (!hasPlainWallets(state.scenario)) return [miss, `${miss} ${line}`];
  const both = `${headline} ${line}`;
  return [miss, both.length > LINE_LENGTH ? headline : both];
}

function situationCaption(words: Messages, state: CaptionInput): HeadlineAndLine {
  const faults = describeActiveFaults(words, state);
  const { time, faultsChangedAt } = state.summary;
  const splitBrain = splitBrainCaption(words, state);
  if (splitBrain) return splitBrain;
  if (state.summary.doubleVote) return doubleVoteCaption(words, state.summary.doubleVote);
  const election = electionCaption(words, state);
  const load = loadCaption(words, state);
  if (faults.length === 0) return election ?? load ?? healthyCaption(words, state);
  if (election && time - faultsChangedAt < ELECTION_TIME) return election;
  const urgent = election ?? load;
  if (urgent) return [urgent[0], sentencesOf(faults)];
  const { heartbeat, electionTimeoutMin } = raftTiming(
    displayedServiceSettings(state.scenario).raft,
  );
  if (isConsensusMode(currentMode(state)) && heartbeat >= electionTimeoutMin && !lostQuorum(state))
    return [words.headline.rareHeartbeats, sentencesOf(faults)];
  // Handle faults on hosts without a replica separately. Such a host only forwards requests or
  // stores hints, but the captions below would treat it as a replica.
  const { groups, downHosts, replicaHosts } = state.summary;
  const hitsOthers =
    withoutHosts(downHosts, replicaHosts).length > 0 ||
    groups.some(({ replicaCount }) => replicaCount === 0);
  const few = hitsOthers && isPlayground(state.run) && hostsWithoutReplicaText(words, state);
  if (few) {
    const headline = refusalsOf(state).some(Boolean)
      ? combinedHeadline(words, state, faults)
      : words.headline.fewReplicas;
    return [headline, `${sentencesOf(faults)} ${few}`];
  }
  const alone = oneFaultCaption(words, state, faults);
  if (alone) return [alone[0], userAnomalyText(words, state) ?? alone[1]];
  const { answered, closed } = availabilitySinceLatestFault(state);
  const own = answered === closed ? userAnomalyText(words, state) : null;
  return [combinedHeadline(words, state, faults), own ?? combinedLine(words, state, faults)];
}

/**
 * Returns the specific caption for faults that are all of one kind, or null if there are several
 * kinds.
 */
function oneFaultCaption(
  words: Messages,
  state: CaptionInput,
  faults: readonly FaultDescription[],
): HeadlineAndLine | null {
  const { headline, free } = words;
  const { kind } = faults[0]!;
  if (faults.some((fault) => fault.kind !== kind)) return null;
  if (kind === 'partition') return quorumCaption(words, state) ?? partitionCaption(words, state);
  if (kind === 'down') return crashCaption(words, state);
  if (kind === 'clients') {
    const isAlone = state.scenario.hosts.length === 1;
    return [headline.stranded, isAlone ? words.caption.onlyReplica : sentencesOf(faults)];
  }
  if (kind === 'block') return blockCaption(words, state, faults);
  const cutCableCount = Object.keys(state.summary.cutPositions).length;
  if (kind === 'detour')
    return [headline.rerouted, withEffect(words, state, free.rerouted({ cutCableCount }))];
  if (kind === 'cable') return [headline.rough, badCableLine(words, state)];
  return [headline[kind], withEffect(words, state, sentencesOf(faults))];
}

/** Describes the effect of slow or lossy cables on the replicas, as far as the run shows it. */
function badCableLine(words: Messages, state: CaptionInput): string {
  const { caption, free } = words;
  const missed = missedHeartbeatsText(words, state);
  if (missed) return `${missed} ${caption.noDetour}`;
  const cause = slownessText(words, state) ?? leaderlessText(words, state);
  return cause && state.summary.outcomes.anomalies === 0
    ? `${free.rough} ${cause}`
    : withEffect(words, state, free.rough);
}

/** Returns the headline for a combination of faults. It says which requests are still answered. */
function combinedHeadline(
  words: Messages,
  state: CaptionInput,
  faults: readonly FaultDescription[],
): string {
  const { headline } = words;
  const refusals = refusalsOf(state);
  const partition = partitionCaption(words, state)?.[0];
  if (refusals.every((refused) => refused === 'all'))
    return partition ? headline.nobody : headline.nobodyAnswered;
  if (isOutageMeasured(state)) return headline.nobodyAnswered;
  if (refusals.every(Boolean)) return headline.onlyReads;
  if (partition) return partition;
  if (refusals.includes('all')) return headline.someCannotAnswer;
  if (refusals.includes('writes')) return headline.someOnlyRead;
  if (faults.every(({ kind }) => kind === 'down'))
    return headline.down({ downCount: state.summary.downHosts.length });
  const isOneCut = faults.every(({ kind }) => kind === 'partition' || kind === 'clients');
  return isOneCut ? headline.partition : headline.severalFaults;
}

/** Names every fault and, if there is room, their combined effect. */
function combinedLine(
  words: Messages,
  state: CaptionInput,
  faults: readonly FaultDescription[],
): string {
  // If no replica has a quorum, name only the faults that caused that. A slow cable or a wrong
  // clock then makes no difference.
  const causes = faults.filter(({ kind }) => /partition|down|block/.test(kind));
  const isOutage = causes.length > 0 && refusalsOf(state).every((refused) => refused === 'all');
  const named = sentencesOf(isOutage ? causes : faults);
  const shortage = [missingQuorumText(words, state), slownessText(words, state)]
    .filter(Boolean)
    .join(' ');
  const line = shortage ? `${named} ${shortage}` : withEffect(words, state, named);
  return line.length > LINE_LENGTH ? named : line;
}

function splitBrainCaption(words: Messages, { summary }: CaptionInput): HeadlineAndLine | null {
  const primaries = Object.entries(summary.replication ?? {}).flatMap(([host, now]) =>
    now.role === 'primary' && now.primaryCount > 1 ? [host] : [],
  );
  if (primaries.length === 0) return null;
  return [
    words.headline.splitBrain,
    words.free.splitBrain({ primaryNames: hostNameList(words, primaries) }),
  ];
}

function doubleVoteCaption(
  words: Messages,
  vote: NonNullable<FaultEffects['doubleVote']>,
): HeadlineAndLine {
  const name = placeName(words, vote.host);
  const names = hostNameList(words, [vote.first, vote.second]);
  const facts = { name, names, term: vote.term };
  return [words.headline.votedTwice(facts), words.caption.votedTwice(facts)];
}

/**
 * Returns the caption for an election, but only in the playground, which slows elections down
 * enough for the user to read it.
 */
function electionCaption(words: Messages, state: CaptionInput): HeadlineAndLine | null {
  const { election } = state.summary;
  if (!election || !isPlayground(state.run)) return null;
  const { headline, caption } = words;
  if (election.phase !== 'waiting') {
    const facts = { ...election, name: placeName(words, election.host) };
    const head = headline[election.phase];
    const isPromoted = election.phase === 'elected' && election.votes === 0;
    const line = isPromoted ? caption.promoted : caption[election.phase](facts);
    const outage = election.phase === 'elected' ? leaderlessText(words, state) : null;
    return [typeof head === 'string' ? head : head(facts), outage ? `${line} ${outage}` : line];
  }
  const { electionTimeoutMin: minTimeout, electionTimeoutMax: maxTimeout } = raftTiming(
    displayedServiceSettings(state.scenario).raft,
  );
  const line = caption.waiting({ minTimeout, maxTimeout });
  if (election.host !== null && state.summary.downHosts.includes(election.host))
    return [headline.leaderDown, line];
  return [state.summary.leader === null ? headline.noLeader : headline.leaderCutOff, line];
}

function loadCaption(
  { headline, caption }: Messages,
  { summary, scenario }: CaptionInput,
): HeadlineAndLine | null {
  if (!hasPlainWallets(scenario)) return null;
  if (summary.congestion?.queueRejections.some(({ isRecent }) => isRecent))
    return [headline.overloaded, caption.overloaded];
  if (!summary.isContended) return null;
  return [
    headline.contended,
    isSerialLevel(displayedServiceSettings(scenario).read)
      ? caption.contendedReads
      : caption.contendedWrites,
  ];
}

function partitionCaption(words: Messages, state: CaptionInput): HeadlineAndLine | null {
  const { free, headline } = words;
  const { scenario } = state;
  const sides = workingSides(state);
  if (sides.length < 2) return null;
  const cutName = cutOffPartName(words, state);
  const lineWith = (...sentences: string[]) => [free.cutOff({ cutName }), ...sentences].join(' ');
  if (enabledBugs(scenario).length > 0) return [headline.partition, lineWith(free.mistaken)];
  if (runsUserCode(currentMode(state))) return [headline.partition, lineWith(free.userCode)];
  if (!isConsensusMode(currentMode(state))) return leaderlessCaption(words, state, lineWith, sides);
  if (otherShardsOf(scenario).length > 0) return [headline.partition, lineWith(free.sharded)];
  const decides = majoritySide(state);
  const readsGoOn = refusalsOf(state).includes('writes');
  // If there is only one voter, it is a primary. A primary needs no votes from other replicas, so
  // the size of its side does not matter.
  const [primary, second] = new Set(decides?.voterSets.flat());
  if (primary && !second) {
    // Give no caption here if the primary is not answering, as happens while a takeover is pending.
    if (state.summary.unansweredByHost?.[primary]) return null;
    const alone = free.primaryAlone({ name: placeName(words, primary) });
    return [headline.primary, lineWith(alone, readsGoOn ? free.othersStale : free.othersRefuse)];
  }
  if (readsGoOn) return [headline.partition, lineWith(free.localReads)];
  if (!decides) return [headline.nobody, free.cpNobody(majorityQuorumOf(state))];
  const others = sides.filter((side) => side !== decides).map((side) => sideId(scenario, side));
  const minoritySide = sideName(words, scenario, others, 'sentence');
  const outage = leaderlessText(words, state);
  return [headline.majority, [free.cpBrief({ minoritySide }), outage].filter(Boolean).join(' ')];
}

/**
 * Returns the caption for a partition under a leaderless protocol. A read needs only a read quorum,
 * while a payment also needs a write quorum.
 */
function leaderlessCaption(
  words: Messages,
  state: CaptionInput,
  lineWith: (sentence: string) => string,
  sides: readonly PartitionSide[],
): HeadlineAndLine {
  const { free, headline, caption } = words;
  const { distinctValueCount = 1 } = state.summary;
  const { dynamo, mode } = displayedServiceSettings(state.scenario);
  const refusals = refusalsOf(state);
  if (sides.every(({ ability }) => ability === 'answers-alone') && !refusals.some(Boolean)) {
    const { crowd } = state.scenario;
    // Check whether the background traffic uses wallets of its own, as it does in share links that
    // have no `traffic` setting. If so, explain that the anomalies are in those wallets, which the
    // map does not show.
    if (distinctValueCount < 2 && isPlayground(state.run) && crowd?.size && crowd.key === undefined)
      return [headline.partition, caption.otherWallets];
    return [
      distinctValueCount > 1
        ? headline.balances({ balanceCount: distinctValueCount })
        : headline.partition,
      sides.length > 2 ? free.apParts({ sideCount: sides.length }) : free.apBrief,
    ];
  }
  if (dynamo?.maxAge !== undefined) return [headline.partition, free.tooStale];
  if (refusals.every((refused) => refused === 'all')) {
    if (isBlockchainMode(mode)) return [headline.nobody, free.everySideWaits];
    const lost = lostQuorum(state);
    const size = lost ? ` ${words.shortage.needs(lost)}` : '';
    return [headline.nobody, free.tunableNobody + size];
  }
  if (refusals.every(Boolean))
    return [
      headline.onlyReads,
      refusals.includes('all') ? free.someReadNoneWrite : free.tunableChecks,
    ];
  if (refusals.includes('writes')) return [headline.someOnlyRead, caption.someOnlyRead];
  const isRace = nonFaultAnomalyCause(state) === 'race';
  // Mention a quorum in the headline only if some working replica refuses requests. A side can lack
  // a quorum without refusing anything, if all its replicas are down.
  const title = refusals.some(Boolean) ? headline.quorum : headline.partition;
  return [title, lineWith(isRace ? free.tunableRace : free.tunable)];
}

function crashCaption(words: Messages, state: CaptionInput): HeadlineAndLine | null {
  const { headline, free, shortage } = words;
  const { hosts } = displayedServiceSettings(state.scenario);
  const working = workingHosts(state);
  const down = withoutHosts(hosts, working);
  const votes = isConsensusMode(currentMode(state));
  const { have: workingCount, total: totalReplicas } = countVoters(
    state.summary.groups.at(-1)?.voterSets ?? [hosts],
    working,
  );
  // This caption counts the service's replicas. Skip it if hosts of another service are down too,
  // or if the service depends only on its primary.
  const hitsOthers = state.summary.downHosts.length > down.length;
  if (hitsOthers || (votes && totalReplicas === 1 && hosts.length > 1)) return null;
  const line = free.outOfAction({
    placeNames: hostNameList(words, down),
    isPlural: down.length > 1,
    workingCount,
    totalReplicas,
    countsVotersOnly: votes && totalReplicas < hosts.length,
    lacksQuorum: votes && !isMajority(workingCount, totalReplicas),
  });
  const refusals = refusalsOf(state);
  if (refusals.every(Boolean)) {
    // State the size of the missing quorum, unless fewer than half of the voters are up, which is
    // obviously not a majority. With exactly half up, the user may not see why that is too few.
    const lost = votes && 2 * workingCount < totalReplicas ? null : lostQuorum(state);
    return [
      refusals.includes('writes') ? headline.onlyReads : headline.tooFew,
      lost ? `${line} ${shortage.needs(lost)}` : line,
    ];
  }
  // Say that the service keeps working only if it is known to follow the quorum rules. `refusals`
  // alone cannot show this, because it reports no refusals for an injected bug or a user-written
  // protocol, even if replicas do refuse.
  const goesOn = !refusals.some(Boolean) && followsQuorumRules(state.scenario, currentMode(state));
  const outage = goesOn && state.summary.outcomes.anomalies === 0 && leaderlessText(words, state);
  // Check whether the leader was paused. The map then shows two leaders, which the caption must
  // explain.
  const fault = state.run.interventions.findLast(
    ({ kind, at }) => (kind === 'pause' || kind === 'crash') && at <= state.summary.time,
  );
  const isPausedLeader =
    down.length === 1 &&
    fault?.kind === 'pause' &&
    (fault.meant?.leaderOf !== undefined || fault.meant?.ledBy?.host === down[0]);
  const who = isPausedLeader
    ? words.caption.pausedLeader({ name: hostNameList(words, down) })
    : line;
  return [
    headline[goesOn ? 'restGoOn' : 'down']({ downCount: down.length }),
    outage ? `${who} ${outage}` : withEffect(words, state, line),
  ];
}

const withEffect = (words: Messages, state: CaptionInput, line: string): string =>
  `${line} ${faultEffectText(words, state)}`.trim();

function blockCaption(
  words: Messages,
  state: CaptionInput,
  faults: readonly FaultDescription[],
): HeadlineAndLine | null {
  const { headline, caption } = words;
  if (refusalsOf(state).every(Boolean)) return null;
  const { blocked, held } = state.summary.faults;
  const line = combinedLine(words, state, faults);
  if (!isOneWay([...blocked, ...held])) return [headline.unheard, line];
  // In a one-way fault, the replicas may stop exchanging updates even in the direction that still
  // works. The failure detector causes that, so mention it in the caption.
  const isSuspected =
    isPlayground(state.run) &&
    hasConsistencyLevels(currentMode(state)) &&
    !refusalsOf(state).some(Boolean);
  return [headline.oneWay, isSuspected ? `${sentencesOf(faults)} ${caption.suspected}` : line];
}
