import { beginningOf, hedgeTimersOf } from '../../engine/internal.ts';
import type {
  DynamoTimer,
  OperationId,
  RaftTimer,
  NakamotoTimer,
  PolicyTimer,
  TendermintTimer,
} from '../../engine/internal.ts';
import type { LoggedMessage } from '../../formats/history/run-log.ts';
import { diagramClassOf } from './select-messages.ts';
import type { RecordedRun } from './known.ts';
import type {
  CausalHighlight,
  Payload,
  DiagramMessageDetails,
  DiagramMessage,
} from './messages.ts';

const MAX_LISTED = 40;

type NamedTimer = Exclude<
  RaftTimer | DynamoTimer | PolicyTimer | NakamotoTimer | TendermintTimer,
  `${'operation' | 'paxos'}/${string}`
>;
/** The timers that have fixed names. All other timers are named after the operation that they belong to. */
const TIMERS: Readonly<Record<NamedTimer, true>> = {
  election: true,
  heartbeat: true,
  gather: true,
  call: true,
  batch: true,
  request: true,
  ship: true,
  hints: true,
  'anti-entropy': true,
  tend: true,
  policy: true,
  'health-check': true,
  mine: true,
  announce: true,
  propose: true,
  prevote: true,
  precommit: true,
  gossip: true,
};

export function toDiagramMessage(
  { flight, endedAt }: LoggedMessage,
  highlight: CausalHighlight = null,
): DiagramMessage {
  const { id, from, to, kind, serves, sentAt, dueAt, status: delivery, death } = flight;
  const fields = {
    id,
    from,
    to,
    kind,
    messageClass: diagramClassOf(flight),
    serves,
    sentAt,
    dueAt,
    status: delivery,
  };
  return {
    ...fields,
    endedAt,
    drop: death && { why: death.why, fibre: death.fibre, at: death.at },
    highlight,
  };
}

export function diagramMessageDetails(
  known: RecordedRun,
  slots: number,
  loggedMessage: LoggedMessage,
): DiagramMessageDetails {
  const { flight } = loggedMessage;
  const chain = chainTo(known, loggedMessage);
  const led = known.messages.filter(({ causedBy }) => causedBy === flight.id);
  // The cast is safe, because payloads come only from protocols and clients.
  const payload = flight.payload as Payload;
  const origin = beginningOf(
    flight.cause,
    [
      ...Object.keys(TIMERS),
      `operation/${flight.serves}`,
      `operation/${flight.serves}/more`,
      ...hedgeTimersOf(flight.serves),
      `paxos/back-off/${flight.serves}`,
    ],
    slots,
  );
  const ids = new Set([
    ...(origin?.kind === 'attempt' ? [origin.id] : []),
    ...[...chain, loggedMessage, ...led].map((each) => each.flight.serves),
    ...namedIn(payload),
  ]);
  return {
    kind: 'message',
    message: toDiagramMessage(loggedMessage),
    payload,
    origin,
    causes: chain.slice(-MAX_LISTED).map((each) => toDiagramMessage(each)),
    omittedCauseCount: flight.depth - Math.min(MAX_LISTED, chain.length),
    effects: led.slice(0, MAX_LISTED).map((each) => toDiagramMessage(each)),
    operations: [...ids].flatMap((id) => (id === 0 ? [] : (known.operation(id) ?? []))),
  };
}

/** Returns the known messages that caused this one, oldest first. */
function chainTo(known: RecordedRun, loggedMessage: LoggedMessage): LoggedMessage[] {
  const chain: LoggedMessage[] = [];
  for (let { causedBy } = loggedMessage; causedBy !== null;) {
    const before = known.messageById(causedBy);
    if (!before) break;
    chain.push(before);
    ({ causedBy } = before);
  }
  return chain.toReversed();
}

/** The ids of the writes and other operations that a replica's message carries or refers to. */
function namedIn(payload: Payload): readonly OperationId[] {
  if ('version' in payload) return [payload.version.value.id];
  if ('proposal' in payload) return [payload.proposal.version?.value.id ?? 0];
  if ('versions' in payload) return payload.versions.map(({ value }) => value.id);
  if ('ids' in payload) return payload.ids;
  if (!('entries' in payload)) return [];
  return payload.entries.flatMap((entry) => (entry.kind === 'command' ? [entry.request.id] : []));
}
