/** Builds the phrases of the time line: the names of interventions, and the text for a single step. */

import type { EventLogLine, Intervention } from '../../../engine/internal.ts';
import type { StepQueryResult } from '../../../app/state/state.ts';
import { list } from '../../text/format.ts';
import type { TimelinePanelMessages } from './axis/text/en.ts';
import { cutName, fibreName, personName } from '../../text/names.ts';
import { interventionStatusText } from '../faults/intervention-text.ts';
import { amountOfChange } from '../../wording/phone-text.ts';
import { capitalize } from '../faults/fault-text-context.ts';
import type { FaultTextContext } from '../faults/fault-text-context.ts';
import type { EventLogTextContext } from '../../wording/parts.ts';
import { logEventSentence } from '../../wording/sentence.ts';

export interface TimelineTextContext {
  readonly text: TimelinePanelMessages;
  readonly eventLogContext: EventLogTextContext;
  readonly faultContext: FaultTextContext;
}

function cutNamed({ words, scenario }: FaultTextContext, cut: readonly string[]): string | null {
  const known = scenario.cuts.find(
    ({ fibres }) => fibres.length === cut.length && fibres.every((fibre) => cut.includes(fibre)),
  );
  return known ? cutName(words, known.id) : null;
}

/** Describes an intervention as a noun phrase, e.g. "the repair of …". */
export function interventionPhrase(
  { faultContext }: Pick<TimelineTextContext, 'faultContext'>,
  intervention: Intervention,
): string {
  const { words } = faultContext;
  if (intervention.kind === 'cut' || intervention.kind === 'heal') {
    const fibres = intervention.fibres.map((fibre) => fibreName(words, fibre));
    const cableNames = cutNamed(faultContext, intervention.fibres) ?? list(fibres, words.and);
    return words.undone[intervention.kind]({ cableNames });
  }
  if (intervention.kind !== 'invoke')
    return interventionStatusText(faultContext, 'undone', intervention) ?? words.undone.other;
  const clientName = personName(words, intervention.client);
  return intervention.request.kind === 'check'
    ? words.undone.check({ clientName })
    : words.undone.amount({ clientName, amount: amountOfChange(intervention.request.change) });
}

/** Maximum number of log sentences shown for one instant; the first ones are the most informative. */
const MAX_SENTENCES = 2;
/** A long list of interventions is shortened to this many names, plus a count of the rest. */
const NAMED = 2;

export function interventionPhrases(
  context: TimelineTextContext,
  interventions: readonly Intervention[],
): readonly string[] {
  const named = interventions.slice(0, interventions.length > NAMED + 1 ? NAMED : NAMED + 1);
  const left = interventions.length - named.length;
  return [
    ...named.map((intervention) => interventionPhrase(context, intervention)),
    ...(left > 0 ? [context.text.called.more({ moreCount: left })] : []),
  ];
}

/** Describes a log event. If the event cuts or heals a predefined partition, uses that partition's name. */
function lineText(
  { eventLogContext, faultContext }: TimelineTextContext,
  line: EventLogLine,
): string {
  const { kind } = line.event;
  if (kind === 'cut' || kind === 'healed') {
    const cables = cutNamed(
      faultContext,
      line.all.map((fibre) => eventLogContext.scenario.fibres[fibre]?.id ?? ''),
    );
    if (cables !== null) return eventLogContext.inspectorText.feed.events[kind]({ cables });
  }
  return logEventSentence(eventLogContext, line);
}

/** Describes the log events at time `at`, or the interventions at that time if nothing was logged. */
export function describeSteppedToEvents(
  context: TimelineTextContext,
  { at, lines }: StepQueryResult,
  interventions: readonly Intervention[],
): string {
  // Dropped messages already show as crosses on the map, so mention them only if nothing else happened.
  const telling = lines.filter(({ event: note }) => note.kind !== 'died');
  const sentences = (telling.length > 0 ? telling : lines).map((line) => lineText(context, line));
  const done = interventions
    .filter((intervention) => intervention.at === at)
    .map((intervention) => `${capitalize(interventionPhrase(context, intervention))}.`);
  return [...new Set(sentences.length > 0 ? sentences : done)].slice(0, MAX_SENTENCES).join(' ');
}
