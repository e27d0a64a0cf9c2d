/** Chooses the caption that describes the run's current state. */
import { agreesOnBlocks, serialLevelIn } from '../../engine/internal.ts';
import type { FoundViolation, Mode, OperationRecord, Scenario } from '../../engine/index.ts';
import { strandedSites } from '../../engine/index.ts';
import {
  hasVoterMajority,
  levelsOf,
  mainService,
  enabledBugs,
  votesOf,
} from '../../worker/shared/groups.ts';
import type { QuorumNeed } from '../../worker/shared/groups.ts';
import { isVoted, isTuned, currentMode } from '../../store/run/main-service.ts';
import { focusOf } from '../../store/run/focus.ts';
import type { Group, OperationFact, OpeningFacts, State } from '../../store/state/state.ts';
import type { Messages } from '../../i18n/en.ts';
import { list } from '../../i18n/format.ts';
import { cutName, inGroupName, personName, placeName } from '../../i18n/names.ts';
import { amountAsked } from './phone-text.ts';
import { sideName } from './sides.ts';

export interface CaptionText {
  readonly main: string;
  /** Smaller text on the same line as `main`. */
  readonly aside: string | null;
  /** Smaller text, shown on a line of its own. */
  readonly small: string | null;
}

type CaptionState = Pick<
  State,
  | 'openingStep'
  | 'asked'
  | 'facts'
  | 'slice'
  | 'mode'
  | 'scenario'
  | 'rewinding'
  | 'replaying'
  | 'run'
  | 'playhead'
  | 'lock'
>;

export const plainCaption = (main: string, small: string | null = null): CaptionText => ({
  main,
  aside: null,
  small,
});

export function captionText(words: Messages, state: CaptionState): CaptionText {
  if (state.openingStep === null) return freeText(words, state);
  const { opening } = words;
  const { facts } = state;
  switch (state.openingStep) {
    case 'hello':
      return plainCaption(opening.hello);
    case 'agree':
      return plainCaption(agreeText(words, state));
    case 'cut':
      return plainCaption(opening.cut);
    case 'parted':
      return partedText(words, state);
    case 'ask':
      return plainCaption(opening.ask);
    case 'refused':
      return refusedText(words, state);
    case 'rule':
      return plainCaption(opening.rule);
    case 'replay':
      return plainCaption(opening.replay);
    case 'verdict':
      return verdictText(words, state);
    case 'repair':
      return plainCaption(state.asked === 'repair' ? opening.repair : opening.repairing);
    case 'settled':
    case 'end':
      return plainCaption(settledText(words, facts));
  }
}

function agreeText(words: Messages, { facts, slice, scenario }: CaptionState): string {
  const open = slice.operations[0];
  const first = facts?.first ?? (open ? inFlightPayment(scenario, open) : null);
  const check = facts?.check ?? null;
  if (!first) return words.opening.hello;
  const payer = personName(words, first.client);
  if (first.outcome === null) return words.opening.agreePays({ payer, amount: first.amount });
  if (first.outcome === 'unknown') return words.opening.agreeNoAnswer({ payer });
  if (first.outcome !== 'ok') return words.opening.agreeRefused({ payer });
  if (!check || check.left === null)
    return words.opening.agreePaid({ payer, amount: first.amount });
  return words.opening.agree({
    payer,
    amount: first.amount,
    reader: personName(words, check.client),
    sees: check.left,
  });
}

function inFlightPayment(scenario: Scenario, open: OperationRecord) {
  const client = scenario.clients[open.client]?.id ?? '';
  return { client, amount: amountAsked(open), outcome: open.outcome };
}

function partedText(words: Messages, { slice, facts }: CaptionState): CaptionText {
  if (slice.groups.length < 2) return plainCaption(words.opening.severed);
  const of = slice.groups[0]?.of ?? 0;
  const biggest = slice.groups.toSorted((a, b) => b.copies - a.copies)[0];
  if (!biggest || biggest.copies * 2 <= of) return plainCaption(words.opening.partedNobody({ of }));
  const lost =
    facts?.leader != null && !biggest.hosts.includes(facts.leader)
      ? words.opening.partedLeaderLost
      : null;
  return plainCaption(
    words.opening.parted({ decide: biggest.copies, cannot: of - biggest.copies, of }),
    lost,
  );
}

function refusedText(words: Messages, { facts, slice }: CaptionState): CaptionText {
  const asha = facts?.asha ?? null;
  if (!asha || asha.outcome === null) {
    const place = placeName(words, asha?.host ?? 'nariman-point');
    return plainCaption(words.opening.refusing({ place }));
  }
  const ravi = facts?.ravi;
  const side =
    ravi?.outcome === 'ok' && slice.groups.find(({ hosts }) => hosts.includes(ravi.host));
  // This intro step describes a refused payment, until the second client (`ravi`) pays successfully. Then it describes
  // that payment.
  if (ravi && side) {
    const name = personName(words, ravi.client);
    const where = { side: inGroupName(words, side.name), copies: side.copies, of: side.of };
    return plainCaption(words.opening.decided({ name, amount: ravi.amount, ...where }));
  }
  return {
    main: refusal(words, asha),
    aside: words.opening.engineersCp,
    small: null,
  };
}

function refusal(words: Messages, asha: OperationFact): string {
  const place = placeName(words, asha.host);
  return asha.outcome === 'unknown'
    ? words.opening.refusedPending({ place })
    : words.opening.refused({ place });
}

/** The guided intro's caption for the replay under AP. Once a violation is found, it explains the cause. */
function verdictText({ opening }: Messages, { slice }: CaptionState): CaptionText {
  if (slice.verdict !== 'violated') return plainCaption(opening.replay);
  return { ...plainCaption(opening.bothToldYes), aside: opening.engineersAp };
}

function settledText(words: Messages, facts: OpeningFacts | null): string {
  if (facts?.settled == null) return words.opening.repairing;
  const { lost, settled: left } = facts;
  if (!lost) return words.opening.settledNothingLost({ left });
  return words.opening.settled({
    left,
    name: personName(words, lost.client),
    amount: lost.amount,
  });
}

function freeText(words: Messages, state: CaptionState): CaptionText {
  const { free } = words;
  const { slice } = state;
  const mode = currentMode(state);
  if (state.rewinding) return plainCaption(free.replaying);
  if (state.replaying !== null) return plainCaption(free.replayingMoment);
  const primaries = Object.entries(slice.replication ?? {}).flatMap(([host, now]) =>
    now.role === 'primary' && now.primaries > 1 ? [placeName(words, host)] : [],
  );
  if (primaries.length > 0)
    return plainCaption(free.splitBrain({ names: list(primaries, words.and) }));
  // True if each side of the partition can answer requests alone. Even in AP, custom quorums can make this false.
  const alone = slice.groups.every(({ statement }) => statement === 'answers-alone');
  const votes = isVoted(mode);
  const byLevels = isTuned(mode) || (!votes && slice.groups.length > 1 && !alone);
  const parts = slice.groups.length;
  if (parts < 2) return plainCaption(joinedText(words, state));
  const cut = cutOffName(words, state);
  if (enabledBugs(state.scenario).length > 0) return plainCaption(free.mistaken({ cut }));
  if (byLevels) return plainCaption(byLevelsText(words, state, cut));
  if (!votes) return plainCaption(parts > 2 ? free.apParts({ parts }) : free.apAll({ cut }));
  if (mainService(state.scenario).raft?.reads === 'local')
    return plainCaption(free.localReads({ cut }));
  const decides = decidingSide(state);
  if (!decides) return plainCaption(free.cpNobody);
  const others = slice.groups.filter((group) => group !== decides).map(({ name }) => name);
  const minority = upperFirst(sideName(words, state.scenario, others, 'sentence'));
  return plainCaption(free.cpOneSide({ cut, without: minority }));
}

/** Returns the side of the partition whose live hosts form a majority, if any. */
function decidingSide(state: CaptionState): Group | undefined {
  const out = outOfAction(state);
  return state.slice.groups.find(({ deciders, hosts }) =>
    hasVoterMajority(deciders, without(hosts, out)),
  );
}

function joinedText(words: Messages, state: CaptionState): string {
  const { free } = words;
  const { slice, scenario, lock } = state;
  const out = outOfAction(state);
  if (out.size > 0) {
    const { hosts } = mainService(scenario);
    const places = hosts.filter((host) => out.has(host)).map((host) => placeName(words, host));
    if (places.length > 0) {
      const votes = isVoted(currentMode(state));
      const deciders = slice.groups[0]?.deciders ?? [hosts];
      const { have: works, of } = votesOf(deciders, without(hosts, out));
      return free.outOfAction({
        names: list(places, words.and),
        many: places.length > 1,
        works,
        of,
        voting: votes && of < hosts.length,
        tooFew: votes && works * 2 <= of,
      });
    }
  }
  const cables = Object.keys(slice.cuts).length;
  const stranded = strandedText(words, state);
  if (stranded !== null) return stranded;
  if (cables > 0) return free.rerouted({ cables });
  const { blocked, held, fibres } = slice.faults;
  if (blocked.length + held.length > 0) return free.notAllHear;
  const rough = Object.values(fibres).some(
    ({ loss, extra, stormUntil }) => loss > 0 || extra > 0 || stormUntil !== null,
  );
  if (rough) return free.rough;
  const why = whyViolated(words, state);
  if (why !== null) return why;
  // If the sender of a shared link made the run read-only (`lock`), omit the sentence that invites the viewer to act.
  if (lock !== 'none') return free.joined;
  const isBusy = slice.phones.length === 0 || scenario.clients.some(({ workload }) => workload);
  return `${free.joined} ${isBusy ? free.cutOne : free.act}`;
}

/** Returns a caption if replication lag or a race has caused a violation since the network last changed, else null. */
function whyViolated({ free }: Messages, state: CaptionState): string | null {
  const { violations, periods, epoch } = state.slice;
  // Ignore violations from before a mode switch; they belong to the previous mode.
  const since = Math.max(periods.at(-1)!.since, epoch.switched ? epoch.since : 0);
  if (isVoted(currentMode(state))) return null;
  const serial = serialLevelIn(mainService(state.scenario), currentMode(state));
  // At consistency level SERIAL, operations go through Paxos, so replication lag cannot cause a violation.
  if (serial === 'SERIAL') return null;
  const isOfLag = ({ time, cause }: FoundViolation): boolean =>
    time >= since && cause.kind === 'lag';
  if (!violations.findLast(isOfLag)) return null;
  if (serial) return free.localSerial;
  const { writes, reads, standIns } = levelsInForce(state.scenario, currentMode(state));
  const overlap = !standIns && writes.where === 'anywhere' && writes.need + reads.need > writes.of;
  const raced = overlap && violations.findLast((one) => isOfLag(one) && one.kind === 'fork');
  return raced ? free.race : free.lag;
}

/** A sentence naming the client-only sites that are cut off, or null if there are none. */
export function strandedText(
  words: Messages,
  { scenario, slice }: Pick<CaptionState, 'scenario' | 'slice'>,
): string | null {
  const sites = strandedSites(scenario, Object.keys(slice.cuts));
  if (sites.length === 0) return null;
  const names = sites.map((site) => placeName(words, site));
  return words.free.stranded({ names: list(names, words.and), many: names.length > 1 });
}

function outOfAction({ scenario, run, playhead, slice }: CaptionState): ReadonlySet<string> {
  const out = new Set<string>();
  for (const [host, { paused }] of Object.entries(slice.faults.hosts)) if (paused) out.add(host);
  const interventions = [...scenario.timeline, ...run.interventions].toSorted(
    (a, b) => a.at - b.at,
  );
  for (const intervention of interventions) {
    if (intervention.at > playhead) break;
    if (intervention.kind === 'crash') out.add(intervention.host);
    if (intervention.kind === 'restart') out.delete(intervention.host);
  }
  return out;
}

const without = (hosts: readonly string[], out: ReadonlySet<string>): readonly string[] =>
  hosts.filter((host) => !out.has(host));

/**
 * The caption for a partition under custom quorums. A balance check needs only a read quorum, while a payment also
 * needs a write quorum.
 */
function byLevelsText(words: Messages, state: CaptionState, cut: string): string {
  const { free } = words;
  const { slice } = state;
  if (slice.groups.every(({ statement }) => statement === 'answers-alone')) {
    const parts = slice.groups.length;
    return parts > 2 ? free.apParts({ parts }) : free.apAll({ cut });
  }
  const { settings } = focusOf(state.scenario);
  if (settings.dynamo?.darkAfter !== undefined) return free.tooStale;
  const all = (expected: Group['statement']) =>
    slice.groups.every(({ statement }) => statement === expected);
  if (all('cannot-decide'))
    return agreesOnBlocks(settings.mode) ? free.everySideWaits : free.tunableNobody;
  if (all('only-checks')) return free.tunableChecks;
  return whyViolated(words, state) === free.race
    ? free.tunableRace({ cut })
    : free.tunable({ cut });
}

/** Returns a mode's write and read quorums: how many replicas each needs, and where. */
export function levelsInForce(
  scenario: Scenario,
  mode: Mode,
): { writes: QuorumNeed; reads: QuorumNeed; standIns: boolean } {
  const { write, read, standIns } = levelsOf(scenario, mode);
  return { writes: write, reads: read, standIns };
}

export function modeWithLevelsText(
  { rule, rules }: Messages,
  scenario: Scenario,
  mode: Mode,
): string {
  return isTuned(mode)
    ? `${rules[mode].term}: ${rule.levels(levelsInForce(scenario, mode))}`
    : rules[mode].term;
}

/**
 * Names the part of the network that is cut off. Uses the name of a matching predefined partition if there is one.
 * Otherwise names every side except the majority (or largest) side.
 */
export function cutOffName(words: Messages, state: CaptionState): string {
  const { slice, scenario } = state;
  const named = scenario.cuts.find(
    (cut) =>
      cut.groups.length === slice.groups.length &&
      cut.groups.every((side) => slice.groups.some((group) => sameHosts(group, side.hosts))),
  );
  if (named) return cutName(words, named.id);
  const bySize = slice.groups.toSorted((a, b) => a.copies - b.copies);
  const decides = isVoted(currentMode(state)) ? decidingSide(state) : undefined;
  const off = bySize.filter((group) => group !== (decides ?? bySize.at(-1)));
  return off.length > 0
    ? sideName(
        words,
        scenario,
        off.map(({ name }) => name),
      )
    : words.live.someCut;
}

function sameHosts(group: Group, hosts: readonly string[]): boolean {
  return group.hosts.length === hosts.length && hosts.every((host) => group.hosts.includes(host));
}

const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
