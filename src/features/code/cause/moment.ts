/** All replicas as they are after one step of a failing run. */
import type {
  Micros,
  Scenario,
  CauseStep,
  FailingRun,
  SequenceSnapshot,
} from '../../../engine/internal.ts';
import { lostIn } from './layout.ts';

/** The lanes show this long before the step, and long enough after it for its messages to arrive. */
const [BEFORE, AFTER]: [Micros, Micros] = [320_000, 80_000];

const hostsOf = ({ run }: FailingRun): string[] =>
  (run.scenario as Scenario).hosts.map(({ id }) => id);

/** By replica: its steps up to `step`, and when it crashed. */
export const replicasAt = (failing: FailingRun, step: CauseStep) =>
  hostsOf(failing).map((host, replica) => {
    const steps = failing.trace.filter((one) => one.replica === replica && one.id <= step.id);
    const crashes = failing.run.interventions.flatMap((one) =>
      one.kind === 'crash' && one.host === host && one.at <= step.at ? one.at : [],
    );
    const last = steps.at(-1);
    return { host, steps, crashes, last, isDown: crashes.some((at) => at > (last?.at ?? 0)) };
  });

/** The message that `step` handles and those that it sends stand out, as a scene's writes do. */
export function lanesAt(failing: FailingRun, step: CauseStep): SequenceSnapshot {
  const { trace } = failing;
  const [from, span] = [Math.max(0, step.at - BEFORE), BEFORE + AFTER];
  const rows = replicasAt(failing, step).map(({ host, steps, crashes }) => {
    const states = [
      ...steps.map(({ at, declared }) => ({ at, role: declared?.role ?? ('replica' as const) })),
      ...crashes.map((at) => ({ at, role: 'down' as const })),
    ]
      .toSorted((a, b) => a.at - b.at)
      .filter(({ role }, index, all) => role !== all[index - 1]?.role)
      .filter((_, index, all) => (all[index + 1]?.at ?? Infinity) > from)
      .map((state) => ({ ...state, term: 0, value: null, isNew: false }));
    return { id: host, isClient: false, states, requests: [], ballot: null, cutSince: null };
  });
  const arrows = trace
    .slice(0, step.id + 1)
    .flatMap((sender) =>
      sender.sent.map((message) => ({
        message,
        isLost: lostIn(sender, failing.at).includes(message),
      })),
    )
    .map(({ message, isLost }, id) => ({
      ...message,
      id,
      endsAt: trace[message.receivedBy ?? -1]?.at ?? message.sentAt + AFTER / 4,
      lost: isLost ? ('onTheWay' as const) : null,
      kind: [message.sentBy, message.receivedBy].includes(step.id)
        ? ('write' as const)
        : ('heartbeat' as const),
    }))
    .filter((arrow) => arrow.endsAt > from && arrow.from !== arrow.to);
  const diagram = { without: null, rows, arrows, isTruncated: false, isLinearizable: null };
  const now = Math.min(step.at + AFTER, failing.at);
  return { view: 'sequence', by: 'vote', from, span, now, diagrams: [diagram], alike: [] };
}
