/**
 * The captions of the opening, which is the guided first minute. They are built from values
 * measured in the run ("readings"), so they are true for any seed.
 */
import type { CaptionText, GuidedState } from '../../app/player/script.ts';
import type { RunSummary, State } from '../../app/state/state.ts';
import { DOUBLE_SPEND } from './double-spend.ts';
import { areAllConditionsMet, isMajority } from '../../engine/internal.ts';
import type { ReadingValues } from '../../engine/internal.ts';
import type { Messages } from '../../ui/text/en.ts';
import { sideNameInSentence, personName, placeName } from '../../ui/text/names.ts';
import { plainCaption } from '../../ui/wording/caption-text.ts';
import { numericReading } from './readings.ts';

export const FIRST_PAYMENT_AMOUNT = 100;

type ShownRun = Pick<State, 'scenario' | 'summary'>;

export function openingCaption(
  words: Messages,
  { caption, readings }: Pick<GuidedState, 'caption' | 'readings'>,
  run: ShownRun,
): CaptionText {
  const { opening } = words;
  switch (caption) {
    case 'agree':
      // Keep the first sentence (`opening.hello`) on screen, because no other caption explains the
      // wallet. The description of the first payment appears below that sentence.
      return plainCaption(opening.hello, agreeText(words, readings));
    case 'parted':
      return partedText(words, readings, run.summary);
    case 'refused':
      return refusedText(words, readings, run);
    case 'verdict':
      if (run.summary.verdict !== 'violated') return plainCaption(opening.replay);
      return { ...plainCaption(opening.bothAcknowledged), aside: opening.engineersAp };
    case 'settled':
      return plainCaption(settledText(words, readings));
    case 'cut':
    case 'ask':
    case 'rule':
    case 'replay':
    case 'repair':
    case 'repairing':
      return plainCaption(opening[caption]);
    case null:
    default:
      return plainCaption(opening.hello);
  }
}

function agreeText(words: Messages, readings: ReadingValues): string {
  const { opening } = words;
  const outcome = readings['asha.outcome'] ?? null;
  const valueSeen = numericReading(readings, 'ravi.lastRead');
  const payment = { payer: personName(words, 'asha'), amount: FIRST_PAYMENT_AMOUNT };
  if (outcome === null) return opening.agreePays(payment);
  if (outcome === 'unknown') return opening.agreeNoAnswer(payment);
  if (outcome !== 'ok') return opening.agreeRefused(payment);
  if (valueSeen === null) return opening.agreePaid(payment);
  return opening.agree({ ...payment, reader: personName(words, 'ravi'), valueSeen });
}

function partedText(words: Messages, readings: ReadingValues, summary: RunSummary): CaptionText {
  if (summary.groups.length < 2) return plainCaption(words.opening.severed);
  const totalReplicas = summary.groups[0]?.totalReplicas ?? 0;
  const biggest = summary.groups.toSorted((a, b) => b.replicaCount - a.replicaCount)[0];
  if (!biggest || !isMajority(biggest.replicaCount, totalReplicas))
    return plainCaption(words.opening.partedNobody({ totalReplicas }));
  const leader = readings['leaderBeforeCut'];
  const lost =
    typeof leader === 'string' && !biggest.hosts.includes(leader)
      ? words.opening.partedLeaderLost
      : null;
  return plainCaption(
    words.opening.parted({
      majoritySize: biggest.replicaCount,
      minoritySize: totalReplicas - biggest.replicaCount,
      totalReplicas,
    }),
    lost,
  );
}

function refusedText(words: Messages, readings: ReadingValues, run: ShownRun): CaptionText {
  const { opening } = words;
  const hostOf = (client: string) => run.scenario.clients.find(({ id }) => id === client)!.host;
  const place = placeName(words, hostOf('asha'));
  if (!areAllConditionsMet([DOUBLE_SPEND.minorityRefused], readings))
    return plainCaption(opening.refusing({ place }));
  const side = run.summary.groups.find(({ hosts }) => hosts.includes(hostOf('ravi')));
  if (side && readings['ravi.outcome'] === 'ok') {
    const payment = { payer: personName(words, 'ravi'), amount: DOUBLE_SPEND.amounts.ravi };
    const where = {
      side: sideNameInSentence(words, side.name),
      replicaCount: side.replicaCount,
      totalReplicas: side.totalReplicas,
    };
    return plainCaption(opening.decided({ ...payment, ...where }));
  }
  const refusal = readings['asha.outcome'] === 'unknown' ? opening.refusedPending : opening.refused;
  return { ...plainCaption(refusal({ place })), aside: opening.engineersCp };
}

function settledText(words: Messages, readings: ReadingValues): string {
  const finalBalance = numericReading(readings, 'agreedBalance');
  const amount = numericReading(readings, 'lostWrite.amount');
  if (finalBalance === null) return words.opening.repairing;
  if (amount === null) return words.opening.settledNothingLost({ finalBalance });
  const payer = personName(words, String(readings['lostWrite.client']));
  return words.opening.settled({ finalBalance, payer, amount });
}
