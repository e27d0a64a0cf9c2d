import { parentOperationId } from '../../engine/internal.ts';
import type {
  EventLogLine,
  OperationId,
  OperationRecord,
  Scenario,
} from '../../engine/internal.ts';
import type { Messages } from '../text/en.ts';
import { list } from '../text/format.ts';
import type { InspectorMessages } from '../text/inspector/en/index.ts';
import { fibreName, personName } from '../text/names.ts';
import { requestedAmountOf, messagesForRequest, writeVerb } from './phone-text.ts';
import type { HostLookup } from './places.ts';

/**
 * What is needed to build the event log's sentences: the translated text, the scenario and the
 * names of its places.
 */
export interface EventLogTextContext {
  readonly words: Messages;
  readonly inspectorText: InspectorMessages;
  readonly scenario: Scenario;
  readonly places: HostLookup;
}

export function nameOfClient(
  { words, scenario }: EventLogTextContext,
  record: OperationRecord,
): string {
  return personName(words, scenario.clients[record.client]?.id ?? '');
}

/**
 * Returns the event log's sentences for the kind of data, such as money or seats, that `record`
 * acts on.
 */
export function eventLogMessagesFor(
  { words, inspectorText }: EventLogTextContext,
  record: OperationRecord,
) {
  const { subject } = messagesForRequest(words, record);
  return subject ? inspectorText.feedAbout(subject) : inspectorText.feed;
}

/** Names an operation, e.g. "Asha's payment of Rs 400". */
export function operationName(context: EventLogTextContext, record: OperationRecord): string {
  const { whose } = eventLogMessagesFor(context, record);
  const clientName = nameOfClient(context, record);
  if (record.op.f === 'read') return whose.check({ clientName });
  return whose[writeVerb(record)]({ clientName, amount: requestedAmountOf(record) });
}

/**
 * Provides the names of the replicas, cables and operations that a sentence about one logged event
 * refers to.
 */
export class SentenceParts {
  private readonly context: EventLogTextContext;
  private readonly event: EventLogLine;

  constructor(context: EventLogTextContext, line: EventLogLine) {
    this.context = context;
    this.event = line;
  }

  /** Index (slot) of the replica that logged the event, or of the first one if several did. */
  private get replicaIndex(): number {
    const { slot, all } = this.event;
    return slot < 0 ? (all[0] ?? 0) : slot;
  }

  get placeName(): string {
    const { places } = this.context;
    return places.hostName(places.hostOfSlot(this.replicaIndex));
  }

  /** Names of all replicas that logged the event, and whether there are several. */
  get loggingReplicas(): { readonly places: string; readonly isPlural: boolean } {
    const { places } = this.context;
    const { all } = this.event;
    const names = all.map((slot) => places.hostName(places.hostOfSlot(slot)));
    return { places: this.joinNames(names), isPlural: all.length > 1 };
  }

  replicaName(id: number): string {
    const { places } = this.context;
    return places.hostName(places.hostOfPeer(this.replicaIndex, id));
  }

  replicaNames(ids: readonly number[]): string {
    return this.joinNames(ids.map((id) => this.replicaName(id)));
  }

  /** Names the replicas in `ids` except the one that logged the event; '' if none remain. */
  otherReplicaNames(ids: readonly number[]): string {
    const { places } = this.context;
    const own = places.hostOfSlot(this.replicaIndex);
    return this.replicaNames(ids.filter((id) => places.hostOfPeer(this.replicaIndex, id) !== own));
  }

  joinNames(names: readonly string[]): string {
    return list(names, this.context.words.and);
  }

  get cableNames(): string {
    const { words, scenario } = this.context;
    return this.joinNames(
      this.event.all.map((fibre) =>
        words.theFibre({ fibre: fibreName(words, scenario.fibres[fibre]?.id ?? '') }),
      ),
    );
  }

  operationRecord(id: OperationId): OperationRecord | undefined {
    return this.event.operations.find((operation) => operation.id === parentOperationId(id));
  }

  /**
   * Names operation `id` for the event log. If the log line covers several events, an operation that the user did not
   * issue gets a generic name.
   */
  operationName(
    id: OperationId,
    none: string = this.context.inspectorText.feed.whose.unnamed,
  ): string {
    const record = this.operationRecord(id);
    if (!record) return none;
    const many = !record.byHand && this.event.count > 1;
    return many ? this.context.inspectorText.feed.whose.crowd : operationName(this.context, record);
  }

  versionName(id: OperationId): string {
    const { whose } = this.context.inspectorText.feed;
    return this.operationName(id, id === 0 ? whose.initial : whose.unnamed);
  }
}

export type EventOfKind<K extends EventLogLine['event']['kind']> = Extract<
  EventLogLine['event'],
  { kind: K }
>;
