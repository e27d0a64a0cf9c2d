/**
 * Records every step of a run of a user's protocol. A step is one call of an event handler on one
 * replica. Its record has the event that triggered it, the state that it changed, the messages that
 * it sent, and the source lines involved.
 */
import type { ReplyMessage } from '../../../../engine/kernel/envelopes.ts';
import type { Flight, RunObserver, ReplicaView } from '../../../../engine/kernel/ports.ts';
import type { ReplicaInput, Micros, ProtocolTypes } from '../../../../engine/model.ts';
import type { FailedStep } from '../../../../engine/protocol/custom/problem.ts';
import type {
  CustomMessage,
  CustomState,
  CustomTypes,
  HandlerName,
  TracedCall,
} from '../../../../engine/protocol/custom/types.ts';
import { shapeOfMessage } from '../explore/message-kind.ts';
import { ReplicaSummarizer } from '../explore/views.ts';
import type { ReplicaSummary } from '../explore/views.ts';
import { diffFields, diffOverwrittenEntry, topLevelFields } from './changes.ts';
import type { CauseMessage, CauseStep, StepTrigger } from './types.ts';
import { LastWriterTracker } from './writers.ts';

const HANDLER_OF: Record<StepTrigger['kind'], HandlerName> = {
  start: 'onStart',
  restart: 'onStart',
  timer: 'onTimer',
  request: 'onRequest',
  message: 'onMessage',
};
/** The methods of `node` whose calls are recorded, because they send, store or answer something. */
const EFFECTS = new Set([
  'send',
  'broadcast',
  'reply',
  'refuse',
  'put',
  'list.push',
  'list.truncate',
]);

/**
 * Picks the most informative line from a call stack. The outermost function is the event handler,
 * which usually only dispatches. The innermost is often a helper that many events share. So the
 * line is taken from the function that the handler called.
 */
const handlingLine = (stack: TracedCall['lines']): number | undefined => stack.at(-2) ?? stack[0];

function fieldsOf({ memory, disk, list, store }: CustomState): Map<string, string> {
  const fields = new Map([...topLevelFields('disk', disk), ...topLevelFields('state', memory)]);
  for (const [key, { value }] of store) fields.set(key, JSON.stringify(value.data));
  return fields.set('list', String(list.length));
}

export class StepRecorder implements RunObserver {
  readonly steps: CauseStep[] = [];
  /**
   * For each step, a summary of its replica's state afterwards, in the form that the search for
   * bugs uses.
   */
  readonly summaries: ReplicaSummary[] = [];
  /**
   * For each step, the ids of the earlier steps that produced the state it started from. Each of
   * them was the last to write some part of that state.
   */
  readonly writersBefore: number[][] = [];
  /**
   * The kinds of the messages that were touched (dropped or delayed, for example) by an
   * intervention. There is one entry for each intervention that targets a single message, in order.
   */
  readonly touchedKinds: (string | undefined)[] = [];
  private isTouchDue = false;
  private readonly writers: LastWriterTracker[] = [];
  private readonly replicas: () => readonly ReplicaView[];
  private readonly lines: ReadonlyMap<string, number>;
  private readonly summarizer = new ReplicaSummarizer();
  private readonly latest: {
    fields: Map<string, string>;
    list: string[];
    summary: ReplicaSummary;
  }[] = [];
  private readonly messages = new Map<number, CauseMessage>();
  private calls: TracedCall[] = [];
  private lastCalls: readonly TracedCall[] = [];
  /**
   * Maps a payload object to the record of its first sending. A duplicated message shares the
   * payload of its original, so it is attributed to the step that sent the original.
   */
  private readonly firstSent = new Map<unknown, CauseMessage>();
  /** The message that the next step handles. */
  private arrived: CauseMessage | undefined;

  constructor(replicas: () => readonly ReplicaView[], lines: ReadonlyMap<string, number>) {
    this.replicas = replicas;
    this.lines = lines;
  }

  readonly onCall = (call: TracedCall): void => {
    if (EFFECTS.has(call.method)) this.calls.push(call);
  };

  intervening({ kind }: { readonly kind: string }): void {
    this.isTouchDue = kind === 'message';
    if (this.isTouchDue) this.touchedKinds.push(undefined);
  }

  touched(_now: Micros, _action: string, { id }: Flight): void {
    if (this.isTouchDue) this.touchedKinds.splice(-1, 1, this.messages.get(id)?.kind);
    this.isTouchDue = false;
  }

  delivered({ id }: Flight): void {
    this.arrived = this.messages.get(id);
  }

  stepped(at: Micros, replica: number, input: ReplicaInput<ProtocolTypes>): void {
    const trigger = this.triggerOf(input as ReplicaInput<CustomTypes>, replica);
    if (!trigger) return;
    const state = this.replicas()[replica]!.state as CustomState;
    const before = this.latest[replica];
    const fields = fieldsOf(state);
    const summary = this.summarizer.of(
      state,
      input.kind === 'started' ? undefined : before?.summary,
    );
    const { texts: _, missing: __, ...declared } = state.declared ?? {};
    const id = this.steps.length;
    if (trigger.kind === 'message') trigger.message.receivedBy = id;
    this.steps.push({
      id,
      at,
      replica,
      trigger,
      handlerLine: this.lines.get(HANDLER_OF[trigger.kind]),
      calls: this.calls.flatMap(({ method, lines }) => {
        const line = handlingLine(lines);
        return line ? { method, line } : [];
      }),
      changes: before
        ? [...diffOverwrittenEntry(before.list, state.list), ...diffFields(before.fields, fields)]
        : [],
      sent: [],
      timers: [...state.timers.keys()],
      answered: [],
      declared: state.declared && (declared as CauseStep['declared']),
    });
    const writers = (this.writers[replica] ??= new LastWriterTracker());
    this.writersBefore.push(writers.steps);
    writers.observe(id, state);
    this.summaries.push(summary);
    this.latest[replica] = { fields, list: state.list.slice(), summary };
    this.lastCalls = this.calls;
    this.calls = [];
    this.arrived = undefined;
  }

  /** Records the step in which the code threw. */
  threw(at: Micros, { replica, input }: FailedStep): void {
    this.stepped(at, replica, input);
    this.steps.push({ ...this.steps.pop()!, hasThrown: true });
  }

  sent({ id, from, to, payload, sentAt }: Flight): void {
    const step = this.steps.at(-1);
    if (from < 0 || !step) return;
    // A negative `to` means a reply to a client. Attach the reply to the last step only if that
    // step really sent it. A replica that is down refuses requests without running a handler, so
    // its replies belong to no step.
    if (to < 0) {
      if (step.replica === from && step.at === sentAt)
        step.answered.push((payload as ReplyMessage).id);
      return;
    }
    const { json } = payload as CustomMessage;
    const line = this.lastCalls.find((call) => call.json.endsWith(`${json}]`))?.lines[0];
    const { kind } = shapeOfMessage(json);
    const first = this.firstSent.get(payload) ?? {
      from,
      kind,
      json,
      sentAt,
      line,
      sentBy: step.id,
    };
    const message = { ...first, to, receivedBy: null };
    this.firstSent.set(payload, message);
    this.messages.set(id, message);
    this.steps[message.sentBy]!.sent.push(message);
  }

  private triggerOf(input: ReplicaInput<CustomTypes>, replica: number): StepTrigger | undefined {
    if (input.kind === 'started') return { kind: this.latest[replica] ? 'restart' : 'start' };
    if (input.kind === 'invoke') return { kind: 'request', operation: input.request.id };
    if (input.kind === 'timeout')
      return { kind: 'timer', name: input.timer.slice(0, input.timer.lastIndexOf('/')) };
    return input.kind === 'deliver' ? { kind: 'message', message: this.arrived! } : undefined;
  }
}
