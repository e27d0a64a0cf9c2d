/** Divides a run, up to the moment on screen, into the steps of its story. It simulates nothing. */
import { SECOND, playedInterventions } from '../../../engine/internal.ts';
import type { Micros } from '../../../engine/internal.ts';
import { Alternatives } from '../../../app/compare/alternatives.ts';
import type { Alternative } from '../../../app/compare/alternatives.ts';
import { CURTAIN } from '../../../app/run/first-run.ts';
import { currentMode, isTuned } from '../../../app/run/main-service.ts';
import { playedRunOf } from '../../../app/run/played.ts';
import { isPlayground } from '../../../app/state/destinations.ts';
import type { State } from '../../../app/state/state.ts';
import { explainedIn, splitIn } from '../../../ui/proof/explained.ts';
import { overwriteOf } from '../../../ui/proof/overwrite.ts';
import type { Overwrite } from '../../../ui/proof/overwrite.ts';
import type { Split } from '../../../ui/proof/split.ts';
import type { StoryMomentsInput } from '../../../worker/run/story-moments.ts';
import { eventsOf, weightiest } from './events.ts';
import type { StoryEvent } from './events.ts';
import { harmsOf } from './harm.ts';
import { countedIn, countsWholeRun, failuresIn, lossesIn } from './counted.ts';

export interface Stretch {
  readonly kind: 'start' | 'event' | 'outcome' | 'otherModes';
  readonly from: Micros;
  /** The moment that its sentences are about. */
  readonly until: Micros;
  /** What begins it. An election follows from the stretch before, and has none. */
  readonly event?: StoryEvent;
  /** True if the event takes the leader away. */
  readonly hitsLeader?: boolean;
  /** The event just before it, if that has no step. Without it, the map would have changed unexplained. */
  readonly skipped?: StoryEvent | undefined;
}

export interface Story {
  /** The state at the story's end. */
  readonly end: State;
  /** Set if this story replays another in another mode. */
  readonly original?: Story;
  readonly stretches: readonly Stretch[];
  readonly skippedCount: number;
  readonly others: readonly Alternative[];
  /** The two balances behind the outcome, if it has them. */
  readonly overwrite: Overwrite | null;
  readonly split: Split | null;
}

/** With the start, the outcome and the other modes, that makes six steps. */
const MOST_EVENTS = 3;
/** The map is shown for this long before an event, so that the event is seen to happen. */
const LEAD_IN: Micros = SECOND / 2;
/** After a leader's loss, too short for an election timeout. */
const AT_ONCE: Micros = 20_000;
/** After an election, long enough for the winner's first heartbeats. */
const SOON: Micros = 200_000;

/** If the event took the leader away, a moment without one and a moment with the next. */
function electionIn({ summary, run }: State, { at, until, actions }: StoryEvent): Micros[] | null {
  const { endedAt, duration = 0 } = summary.leaderless ?? {};
  const last = actions.at(-1)!;
  if (!endedAt || !isPlayground(run) || !/crash|pause/.test(last.kind)) return null;
  const isCause = Math.abs(endedAt - duration - at) < LEAD_IN && last.at + AT_ONCE < endedAt;
  return isCause && endedAt + SOON <= until ? [last.at + AT_ONCE, endedAt + SOON] : null;
}

/** Where a repair lost writes, its step stops as the replicas agree, on the balance that won. */
function endOf({ summary }: State, { at, until, repairsAll }: StoryEvent): Micros {
  const { convergedAt, time } = summary;
  const isLosing = repairsAll && until === time && lossesIn(countedIn(summary)) > 0;
  return isLosing && convergedAt !== null && convergedAt > at ? convergedAt : until;
}

function balancesOf(state: State): Pick<Story, 'overwrite' | 'split'> {
  const { scenario, summary } = state;
  const counted = countedIn(summary);
  if (counted.anomalies === 0) return { overwrite: null, split: null };
  const operations = new Map(summary.operations.map((operation) => [operation.id, operation]));
  const evidence = { scenario, operations };
  const explained = explainedIn({ ...state, showWholeRun: countsWholeRun(summary) });
  const lost = lossesIn(counted) > 0 && explained.lost;
  return {
    overwrite: lost ? overwriteOf(evidence, summary.periods, lost) : null,
    split: splitIn(explained, evidence, summary),
  };
}

/** Tunable lies between the other two modes, so it is compared with both. */
function othersOf(state: State): Alternative[] {
  const { scenario, summary } = state;
  const all = new Alternatives({
    ...state,
    focus: scenario.shown ?? null,
    switchedMode: summary.switchedMode,
  });
  const counted = countedIn(summary);
  // The first is offered, so that is the one without this run's weakness.
  const both = failuresIn(counted).failed > counted.anomalies ? [1, 0] : [0, 1];
  return (isTuned(currentMode(state)) ? both : [0]).flatMap((rank) => all.runForModeAt(rank) ?? []);
}

export function planStory(end: State, original?: Story): Story {
  const { scenario, summary } = end;
  const { time, resolution } = summary;
  // A replay may hand the lead to the machine that a fault is meant for, which nobody did.
  const interventions = playedInterventions(scenario, playedRunOf(end)).filter(
    (one) => one.kind !== 'transfer' || !resolution?.transfers.some(({ at }) => at === one.at),
  );
  const events = eventsOf(interventions, summary);
  const chosen = weightiest(events, summary, harmsOf(end), MOST_EVENTS);
  const first = events[0]?.at ?? interventions[0]?.at ?? CURTAIN + 1;
  const start = Math.max(0, Math.min(time, first - 1));
  const stretches: Stretch[] = [{ kind: 'start', from: start, until: start }];
  const skippedOf = (event?: StoryEvent) =>
    chosen.some((one) => one === event) ? undefined : event;
  for (const event of chosen) {
    const skipped = skippedOf(events[events.indexOf(event) - 1]);
    const from = Math.max(0, event.at - LEAD_IN);
    const [until = endOf(end, event), elected] =
      (chosen.length < MOST_EVENTS && electionIn(end, event)) || [];
    stretches.push({
      kind: 'event',
      from,
      until,
      event,
      skipped,
      hitsLeader: elected !== undefined,
    });
    if (elected) stretches.push({ kind: 'event', from: until, until: elected });
  }
  const skipped = skippedOf(events.at(-1));
  stretches.push({ kind: 'outcome', from: chosen.length > 0 ? time : start, until: time, skipped });
  // The modes have just been compared.
  const others = original ? [] : othersOf(end);
  if (others.length > 0) stretches.push({ kind: 'otherModes', from: time, until: time });
  return {
    end,
    ...(original && { original }),
    stretches,
    skippedCount: events.length - chosen.length,
    others,
    ...balancesOf(end),
  };
}

/** What a worker must summarize: the end of each event's stretch, and then each other mode at the story's end. */
export const momentsOf = ({ end, stretches, others }: Story): StoryMomentsInput => ({
  shown: end.scenario.shown,
  moments: [
    ...stretches.flatMap(({ kind, until }) =>
      kind === 'event' ? { run: end.run, at: until } : [],
    ),
    ...others.map(({ run }) => ({ run, at: end.summary.time })),
  ],
});
