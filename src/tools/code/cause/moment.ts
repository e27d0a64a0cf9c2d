/**
 * Computes the state of all replicas after one step of a failing run, and the space-time diagram
 * around that step.
 */
import type { Micros, Scenario, Diagram, DiagramMessage } from '../../../engine/internal.ts';
import type { CauseStep, FailingRun } from '../../model.ts';
import { lostMessagesOfStep } from './layout.ts';

/** How much time the diagram shows before the step. */
const BEFORE: Micros = 320_000;
/**
 * How much time the diagram shows after the step. This is long enough for the messages that the
 * step sends to arrive.
 */
const AFTER: Micros = 80_000;
export const STEP_DIAGRAM_SPAN = BEFORE + AFTER;

const hostsOf = ({ run }: FailingRun): string[] =>
  (run.scenario as Scenario).hosts.map(({ id }) => id);

/**
 * Returns each replica's situation at the time of `step`: the steps that it has run so far, the
 * times at which it crashed, and whether it is down.
 */
export const replicaStatesAtStep = (failing: FailingRun, step: CauseStep) =>
  hostsOf(failing).map((host, replica) => {
    const steps = failing.trace.filter((other) => other.replica === replica && other.id <= step.id);
    const crashes = failing.run.interventions.flatMap((intervention) =>
      intervention.kind === 'crash' && intervention.host === host && intervention.at <= step.at
        ? intervention.at
        : [],
    );
    const last = steps.at(-1);
    return { host, steps, crashes, last, isDown: crashes.some((at) => at > (last?.at ?? 0)) };
  });

/**
 * Builds the space-time diagram around `step`, with one lane for each replica. To highlight the
 * messages that the step receives or sends, it gives them the kind `write`, whatever they contain.
 * That is the kind which the diagram highlights.
 */
export function diagramAroundStep(failing: FailingRun, step: CauseStep): Diagram {
  const { trace } = failing;
  const from = Math.max(0, step.at - BEFORE);
  const until = Math.min(step.at + AFTER, failing.at);
  const lanes = replicaStatesAtStep(failing, step).map(({ host, steps, crashes }) => {
    const states = [
      ...steps.map(({ at, declared }) => ({ at, role: declared?.role ?? ('replica' as const) })),
      ...crashes.map((at) => ({ at, role: 'down' as const })),
    ]
      .toSorted((a, b) => a.at - b.at)
      .filter(({ role }, index, all) => role !== all[index - 1]?.role)
      .filter((_, index, all) => (all[index + 1]?.at ?? Infinity) > from)
      .map((state) => ({ ...state, term: 0, write: 0 }));
    return { id: host, kind: 'replica' as const, states };
  });
  const messages = trace
    .slice(0, step.id + 1)
    .flatMap((sender) =>
      sender.sent.map((message) => ({
        message,
        isLost: lostMessagesOfStep(sender, failing.at).includes(message),
      })),
    )
    .map(
      (
        { message: { from: sender, to, sentAt, sentBy, receivedBy }, isLost },
        id,
      ): DiagramMessage => {
        const endsAt = trace[receivedBy ?? -1]?.at ?? sentAt + AFTER / 4;
        const end = isLost ? 'loss' : endsAt > until ? 'flying' : 'arrived';
        const kind = [sentBy, receivedBy].includes(step.id) ? 'write' : 'heartbeat';
        return { id, from: sender, to, kind, request: 0, sentAt, endsAt, end };
      },
    )
    .filter((message) => message.endsAt > from && message.from !== message.to);
  const faults = lanes.flatMap(({ states }, lane) =>
    states.flatMap(({ role, at }, index) =>
      role === 'down'
        ? {
            kind: 'crash' as const,
            lane,
            from: Math.max(from, at),
            until: states[index + 1]?.at ?? null,
          }
        : [],
    ),
  );
  const marks = faults.map((fault) => ({
    is: 'fault' as const,
    fault,
    lane: fault.lane,
    at: fault.from,
  }));
  return {
    from,
    until,
    lanes,
    requests: [],
    messages,
    marks,
    faults,
    folded: 0,
    isLinearizable: null,
  };
}
