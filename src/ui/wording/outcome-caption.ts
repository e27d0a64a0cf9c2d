/**
 * Builds the parts of a caption that explain the outcomes of requests. They cover the same time
 * window as the dashboard, so that the caption and the meters agree.
 */
import { raftTiming, runsUserCode, serialLevelIn, quorumOverlap } from '../../engine/internal.ts';
import { windowLabel } from './outcome-parts.ts';
import type { Messages } from '../text/en.ts';
import { rupees } from '../text/format.ts';
import { personName } from '../text/names.ts';
import { unansweredCountText } from '../text/scoreboard.ts';
import { displayedDataOf } from '../../app/run/focus.ts';
import { currentMode, isConsensusMode } from '../../app/run/main-service.ts';
import { isPlayground } from '../../app/state/destinations.ts';
import { quorumSizesOf, displayedServiceSettings } from '../../worker/shared/groups.ts';
import { selectedOutcomes } from '../../worker/shared/metrics.ts';
import { isRepaired, availabilitySinceLatestFault } from './caption-facts.ts';
import { hasPlainWallets } from './plain-wallets.ts';
import type { HeadlineAndLine, CaptionInput } from './caption-facts.ts';
import { availabilityText } from './figures.ts';
import { agreesDespiteLostWrites } from './agreement.ts';
import { anomalyText } from './anomaly-text.ts';
import { requestedAmountOf } from './phone-text.ts';

const shownOutcomes = ({ summary, showWholeRun = false }: CaptionInput) =>
  selectedOutcomes(summary, showWholeRun);

/** Formats amounts as a sum, such as "₹400 + ₹300" or "3 × ₹400 + ₹300". */
function sumText(amounts: readonly number[]): string {
  const terms = [...new Set(amounts)].map((amount) => {
    const times = amounts.filter((other) => other === amount).length;
    return times > 1 ? `${times} × ${rupees(amount)}` : rupees(amount);
  });
  return terms.join(' + ');
}

/**
 * Describes what went wrong with the user's own requests in the time window, or returns null if
 * nothing did.
 */
export function userAnomalyText(words: Messages, state: CaptionInput): string | null {
  const { example, window } = shownOutcomes(state);
  if (!example?.record?.byHand || !hasPlainWallets(state.scenario)) return null;
  const { overspent } = state.summary;
  const isInWindow =
    overspent && overspent.since >= window.since && overspent.since <= example.dueAt;
  if (isInWindow)
    return words.caption.overspent({ ...overspent, payments: sumText(overspent.amounts) });
  const { outcome, record, missedWrite, shouldBe, violation, client } = example;
  const isPayment =
    outcome === 'otherAnomaly' && record.op.f === 'update' && record.outcome === 'ok';
  const isFromStale = shouldBe !== undefined || violation?.kind === 'stale';
  if (!isPayment || !isFromStale || violation?.kind === 'fork' || missedWrite?.outcome !== 'ok')
    return anomalyText(words, state.scenario, example);
  const clientName = personName(words, state.scenario.clients[client]!.id);
  return words.caption.paidFromStale({
    clientName,
    amount: requestedAmountOf(record),
    startBalance: record.seen?.data ?? 0,
  });
}

/**
 * Returns how the current mode can produce anomalies in a healthy network, or null if it cannot or
 * that is unknown.
 */
function weaknessOf(state: CaptionInput): 'lag' | 'race' | 'localSerial' | null {
  const mode = currentMode(state);
  if (isConsensusMode(mode) || runsUserCode(mode)) return null;
  const serial = serialLevelIn(displayedServiceSettings(state.scenario), mode);
  if (serial === 'LOCAL_SERIAL') return 'localSerial';
  const { write, read, standIns } = quorumSizesOf(state.scenario, mode);
  const overlap =
    !standIns &&
    write.where === 'anywhere' &&
    quorumOverlap(read.need, write.need, write.total) > 0;
  if (!overlap) return 'lag';
  return serial ? null : 'race';
}

/**
 * Returns the cause of the anomalies that no fault explains, or null if there are none. Only
 * anomalies in the dashboard's time window count, and only those since the network or the
 * replication mode last changed.
 */
export function nonFaultAnomalyCause(state: CaptionInput): ReturnType<typeof weaknessOf> {
  const { violations, periods, epoch } = state.summary;
  const { anomalies, window } = shownOutcomes(state);
  const weakness = anomalies > 0 ? weaknessOf(state) : null;
  if (weakness === null) return null;
  const since = Math.max(window.since, periods.at(-1)!.since, epoch.switched ? epoch.since : 0);
  const has = (wanted?: string): boolean =>
    violations.findLast(
      ({ time, cause, kind }) => time >= since && cause.kind === 'lag' && kind === (wanted ?? kind),
    ) !== undefined;
  if (!has()) return null;
  return weakness === 'race' && !has('fork') ? 'lag' : weakness;
}

/**
 * Returns a sentence about the outcomes of the window's requests. It has no numbers, because a
 * screen reader would announce every change in them.
 */
function effectText({ caption }: Messages, state: CaptionInput): string {
  const { anomalies, availability, example } = shownOutcomes(state);
  if (availability.answered < availability.closed)
    return anomalies > 0 ? caption.unansweredAndWrong : caption.unanswered;
  if (anomalies === 0) return '';
  // Check whether all the anomalies are due to replication lag. Checking `example` is enough,
  // because an anomaly caused by a fault would have been preferred as the example.
  const isLag = example?.violation?.cause.kind === 'lag' && nonFaultAnomalyCause(state) === 'lag';
  return isLag ? caption.lagGoesOn : caption.wrong;
}

/**
 * Returns a sentence that says that requests have gone unanswered since the latest fault or repair,
 * or '' if all were answered.
 */
export function unansweredSinceText(
  { caption }: Messages,
  state: Pick<CaptionInput, 'summary'>,
): string {
  const { answered, closed } = availabilitySinceLatestFault(state);
  if (answered === closed) return '';
  return answered === 0 ? caption.allUnanswered : caption.unanswered;
}

/**
 * Describes the effect of the active faults. The dashboard's time window may still cover an earlier
 * fault that has been repaired. In that case, only the requests since the latest fault are
 * described.
 */
export function faultEffectText(words: Messages, state: CaptionInput): string {
  const since = unansweredSinceText(words, state);
  const isOver = shownOutcomes(state).window.until !== null;
  return isOver || since === words.caption.allUnanswered ? since : effectText(words, state);
}

/**
 * Says how long the playground's cluster had no leader. Returns null unless it has elected a leader
 * since the faults last changed.
 */
export function leaderlessText(
  { caption }: Messages,
  { summary, run }: CaptionInput,
): string | null {
  const { duration, endedAt } = summary.leaderless ?? {};
  const isNews = isPlayground(run) && duration && endedAt && endedAt >= summary.faultsChangedAt;
  return isNews ? caption.leaderless({ duration }) : null;
}

/**
 * Names the repaired fault, and says how many requests it left unanswered. Returns '' if there were
 * no requests.
 */
function faultImpactText(words: Messages, { summary }: CaptionInput): string {
  const { caption } = words;
  // If several faults overlapped, prefer the totals for their whole duration (`wholeFault`). The
  // time window may cover only the last part of it.
  const paid = summary.wholeFault ?? summary.outcomes;
  const { availability, refused, timedOut, notSent, down, window } = paid;
  const failed = refused + timedOut + notSent - down;
  // Give the counts of refused and timed-out requests only if they explain the whole loss of
  // availability. A request that waited for the repair and was answered late also lowers
  // availability, but appears in neither count.
  const hasCounts = failed > 0 && failed === availability.closed - availability.answered;
  const price = caption.price({
    during: windowLabel(words, window),
    share: availabilityText(availability),
    counts: hasCounts ? `, ${unansweredCountText(words, paid)}` : '',
  });
  const toDown = caption.toDownReplica({ requestCount: down, isAdditional: hasCounts });
  return [availability.closed > 0 && price, down > 0 && toDown].filter(Boolean).join(' ');
}

function repairedCaption(words: Messages, state: CaptionInput): HeadlineAndLine {
  const { headline, caption, free } = words;
  const { convergedAt, agree, outcomes } = state.summary;
  const { window, lostWrite, anomalies, example } = shownOutcomes(state);
  const wasApart = outcomes.window.faults.some((kind) =>
    /partition|crash|pause|block|hold/.test(kind),
  );
  if (wasApart && convergedAt === null && !agree) return [headline.stillApart, caption.catchingUp];
  const own = userAnomalyText(words, state);
  if (window.kind === 'run')
    return [headline.repaired, own ?? (effectText(words, state) || free.joined)];
  const quote = own ?? (example ? anomalyText(words, state.scenario, example) : '');
  if (lostWrite > 0) {
    // Blame last-write-wins only after network faults. Other faults lose writes in other ways, such
    // as a crash before the disk has synced.
    const isByConflict =
      !isConsensusMode(currentMode(state)) &&
      window.faults.every((kind) => /partition|cut|block|hold/.test(kind));
    // The caption's second line normally describes one lost write as an example. If conflicts
    // caused several lost writes, it names that cause instead, which explains the headline better.
    const isQuoted = example?.outcome === 'lostWrite' && (lostWrite === 1 || !isByConflict);
    const cause = isByConflict ? caption.lastWriteWins : free.joined;
    const isByClock =
      own !== null &&
      window.faults.includes('skew') &&
      /skew|lww/.test(example?.lostWrite?.cause ?? '');
    // In the headline, count the lost writes of the whole run. The consistency meter and the
    // correct balance are also based on the whole run.
    const title = headline.lost({ lostWriteCount: state.summary.wholeRun.lostWrite });
    if (isByClock) return [title, caption.lostByClock];
    return [title, isQuoted ? anomalyText(words, state.scenario, example) : cause];
  }
  if (anomalies > 0) return [headline.someWrong({ wrongAnswerCount: anomalies }), quote];
  const price = faultImpactText(words, state);
  if (!price) return [headline.repaired, idleLine(words, state)];
  // Do not claim that no answer was wrong if an anomaly occurred earlier in the run, because that
  // anomaly is still visible on screen.
  const isClean = state.summary.wholeRun.anomalies === 0;
  return [isClean ? headline.noneWrong : headline.repaired, price];
}

function idleLine({ free }: Messages, { lock, summary, scenario }: CaptionInput): string {
  // In a read-only run, do not invite the viewer to act.
  if (lock !== 'none') return free.joined;
  const isBusy = summary.phones.length === 0 || scenario.clients.some(({ workload }) => workload);
  const prompt = isBusy ? free.cutOne : free.act;
  return hasPlainWallets(scenario) ? prompt : `${free.joined} ${prompt}`;
}

/**
 * Decides what the caption should be about while no fault is active: the last repair, or anomalies
 * that need no fault.
 */
function healthyNews(state: CaptionInput) {
  const { example } = shownOutcomes(state);
  const { kind, until } = state.summary.outcomes.window;
  const isPlain = hasPlainWallets(state.scenario);
  const isOwn = isPlain && example?.record?.byHand === true;
  // Find the cause of the anomaly. A write can be lost before any answer shows a violation, so no
  // cause may be recorded yet. If the anomaly is in the user's own request, assume that the cause
  // is the replication mode's known weakness.
  const cause = nonFaultAnomalyCause(state) ?? (isOwn && kind === 'run' ? weaknessOf(state) : null);
  // Make the caption about the repaired fault, unless the user has caused an anomaly since the
  // repair.
  const isAboutRepair =
    isPlain && isRepaired(state) && !(isOwn && cause !== null && example.dueAt >= until!);
  return { cause, isOwn, isAboutRepair };
}

/**
 * Returns the kind of anomaly that the headline names. Returns null if it names none, in which case
 * the caption describes an example instead.
 */
export function headlineAnomalyKind(state: CaptionInput): 'lostWrite' | 'staleRead' | null {
  const { kind, until } = state.summary.outcomes.window;
  if (kind === 'fault' && until === null) return null;
  const { staleRead, lostWrite } = shownOutcomes(state);
  const { cause, isOwn, isAboutRepair } = healthyNews(state);
  if (isAboutRepair) return lostWrite > 0 ? 'lostWrite' : null;
  if (cause !== 'lag' || isOwn) return null;
  // While the meter says that the replicas agree, the caption reports the lost writes rather than the stale reads.
  if (lostWrite > 0 && agreesDespiteLostWrites(state.summary)) return 'lostWrite';
  return staleRead > 0 ? 'staleRead' : null;
}

/** Returns the caption for when every replica is running and can reach every other replica. */
export function healthyCaption(words: Messages, state: CaptionInput): HeadlineAndLine {
  const { headline, caption, free } = words;
  const { summary, scenario } = state;
  const { key, settings } = displayedDataOf(scenario);
  const { heartbeat, electionTimeoutMin: minTimeout } = raftTiming(settings.raft);
  if (isConsensusMode(currentMode(state)) && heartbeat >= minTimeout)
    return [headline.rareHeartbeats, caption.rareHeartbeats({ heartbeat, minTimeout })];

  const { example, lostWrite } = shownOutcomes(state);
  const own = userAnomalyText(words, state);
  const { cause, isAboutRepair } = healthyNews(state);
  if (isAboutRepair) return repairedCaption(words, state);
  if (cause === 'race' && own !== null && lostWrite > 0 && example!.op.f !== 'read')
    return [headline.race, caption.lostUpdate({ explanation: own })];
  if (cause === 'race') return [headline.race, own ?? free.race];
  if (headlineAnomalyKind(state) === 'lostWrite') return [headline.lostToLag, free.race];
  if (headlineAnomalyKind(state) === 'staleRead') return [headline.lag, free.lag];
  if (cause !== null) return [headline.anomalies, own ?? free[cause]];
  // Ignore an anomaly from before a mode switch, because it says nothing about the current mode.
  const isCurrent = example && (!summary.epoch.switched || example.dueAt >= summary.epoch.since);
  if (isCurrent && hasPlainWallets(scenario))
    return [headline.anomalies, own ?? anomalyText(words, scenario, example)];

  const wallets = Object.keys(settings.initial).length;
  // After a fault is repaired, say how it affected the requests. Runs with simple wallet balances
  // (`hasPlainWallets`) do not need this, because `repairedCaption` above has handled them.
  const price = isRepaired(state) ? faultImpactText(words, state) : '';
  const wrong = summary.outcomes.anomalies > 0 ? ` ${caption.wrong}` : '';
  const line = price ? price + wrong : idleLine(words, state);
  const replicaCount = summary.replicaHosts.length;
  const crowdSize = scenario.crowd?.size ?? 0;
  // Mention the background customers. Their payments explain why the balance falls even when
  // neither of the user's phones has paid.
  if (wallets === 1)
    return [
      crowdSize > 1
        ? headline.sharedWallet({ clients: crowdSize + summary.phones.length, replicaCount })
        : headline.oneWallet({ replicaCount }),
      line,
    ];
  return [
    scenario.crowd?.key === key
      ? headline.busiest({ walletCount: wallets })
      : headline.oneOf({ walletCount: wallets }),
    line,
  ];
}
