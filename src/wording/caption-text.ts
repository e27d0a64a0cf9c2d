/** Chooses the caption that describes the run's current state. */
import type { Mode, OperationRecord, Scenario } from '../engine/index.ts';
import { levelsOf } from '../worker/shared/groups.ts';
import type { QuorumNeed } from '../worker/shared/groups.ts';
import { isTuned } from '../app/run/main-service.ts';
import type { OperationFact, OpeningFacts, State } from '../app/state/state.ts';
import type { Messages } from '../i18n/en.ts';
import { inGroupName, personName, placeName } from '../i18n/names.ts';
import { amountAsked } from './phone-text.ts';
import { hasPlainWallets } from './caption-facts.ts';
import type { CaptionedRun } from './caption-facts.ts';
import { runCaption } from './run-caption.ts';

export interface CaptionText {
  readonly main: string;
  /** Smaller text on the same line as `main`. */
  readonly aside: string | null;
  /** Smaller text, shown on a line of its own. */
  readonly secondLine: string | null;
}

type CaptionState = CaptionedRun &
  Pick<State, 'openingStep' | 'asked' | 'facts' | 'rewinding' | 'seekStatus'>;

export const plainCaption = (main: string, secondLine: string | null = null): CaptionText => ({
  main,
  aside: null,
  secondLine,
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

function agreeText(words: Messages, { facts, summary, scenario }: CaptionState): string {
  const open = summary.operations[0];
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

function partedText(words: Messages, { summary, facts }: CaptionState): CaptionText {
  if (summary.groups.length < 2) return plainCaption(words.opening.severed);
  const total = summary.groups[0]?.totalReplicas ?? 0;
  const biggest = summary.groups.toSorted((a, b) => b.replicaCount - a.replicaCount)[0];
  if (!biggest || biggest.replicaCount * 2 <= total)
    return plainCaption(words.opening.partedNobody({ total }));
  const lost =
    facts?.leader != null && !biggest.hosts.includes(facts.leader)
      ? words.opening.partedLeaderLost
      : null;
  return plainCaption(
    words.opening.parted({
      decide: biggest.replicaCount,
      cannot: total - biggest.replicaCount,
      total,
    }),
    lost,
  );
}

function refusedText(words: Messages, { facts, summary }: CaptionState): CaptionText {
  const asha = facts?.asha ?? null;
  if (!asha || asha.outcome === null) {
    const place = placeName(words, asha?.host ?? 'nariman-point');
    return plainCaption(words.opening.refusing({ place }));
  }
  const ravi = facts?.ravi;
  const side =
    ravi?.outcome === 'ok' && summary.groups.find(({ hosts }) => hosts.includes(ravi.host));
  // This intro step describes a refused payment, until the second client (`ravi`) pays successfully. Then it describes
  // that payment.
  if (ravi && side) {
    const name = personName(words, ravi.client);
    const where = {
      side: inGroupName(words, side.name),
      replicaCount: side.replicaCount,
      total: side.totalReplicas,
    };
    return plainCaption(words.opening.decided({ name, amount: ravi.amount, ...where }));
  }
  return {
    main: refusal(words, asha),
    aside: words.opening.engineersCp,
    secondLine: null,
  };
}

function refusal(words: Messages, asha: OperationFact): string {
  const place = placeName(words, asha.host);
  return asha.outcome === 'unknown'
    ? words.opening.refusedPending({ place })
    : words.opening.refused({ place });
}

/** The guided intro's caption for the replay under AP. Once a violation is found, it explains the cause. */
function verdictText({ opening }: Messages, { summary }: CaptionState): CaptionText {
  if (summary.verdict !== 'violated') return plainCaption(opening.replay);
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
  if (state.rewinding) return plainCaption(words.free.replaying);
  if (state.seekStatus !== null) return plainCaption(words.free.replayingMoment);
  const [headline, line] = runCaption(words, state);
  return hasPlainWallets(state.scenario) ? plainCaption(headline, line) : plainCaption(line);
}

/** Returns a mode's write and read quorums: how many replicas each needs, and where. */
export function levelsInForce(
  scenario: Scenario,
  mode: Mode,
): { writes: QuorumNeed; reads: QuorumNeed; isSloppyQuorum: boolean } {
  const { write, read, standIns: isSloppyQuorum } = levelsOf(scenario, mode);
  return { writes: write, reads: read, isSloppyQuorum };
}

export function modeWithLevelsText(
  { rule: modeText, rules }: Messages,
  scenario: Scenario,
  mode: Mode,
): string {
  return isTuned(mode)
    ? `${rules[mode].technicalName}: ${modeText.levels(levelsInForce(scenario, mode))}`
    : rules[mode].technicalName;
}
