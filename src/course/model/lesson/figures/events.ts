/**
 * Computes the data for the lesson figures of kind `events` and `leaders`, which both show a run as
 * a space-time diagram.
 */
import { diagramOf } from '../../../../engine/diagram/diagram.ts';
import { createReplayFromStart } from '../../../../engine/diagram/recording.ts';
import type { Diagram } from '../../../../engine/diagram/types.ts';
import { walletPaymentAmount } from '../../../../engine/reading/debits.ts';
import type { ObservedRun } from '../short-forms.ts';
import type { LessonFigure } from '../../../../formats/lesson/types.ts';

export interface EventsFigureData {
  readonly diagram: Diagram;
  /** The sum of the confirmed payments. */
  readonly paid: number;
  /** The balance at the start of the run, or null if the key had no value. */
  readonly initial: number | null;
}

export function eventsFigureData(seen: ObservedRun, figure: LessonFigure): EventsFigureData {
  const { simulation, interventions, service, key } = seen;
  // The `leaders` figure starts just before the partition, because the partition is what causes a
  // second leader.
  const cutAt = interventions.find(({ kind }) => kind === 'cut')?.at ?? 1;
  const { since = 0, shows = [] } =
    figure.kind === 'leaders' ? { since: cutAt - 1, shows: ['elections'] } : figure;
  const replay = createReplayFromStart({ ...simulation.run, interventions: [...interventions] });
  const diagram = diagramOf({ simulation, replay }, { service, key, from: since, shows });
  const confirmed = diagram.requests.filter(({ record }) => record.outcome === 'ok');
  return {
    diagram,
    paid: confirmed.reduce((sum, { record }) => sum + walletPaymentAmount(record), 0),
    initial: simulation.initialContent(service, key).data,
  };
}
