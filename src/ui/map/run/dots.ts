/** Converts a frame's messages into dots for the painter. Runs every frame, so it allocates little. */
import type { OperationRecord, Scenario } from '../../../engine/internal.ts';
import type { DotModel } from '../render/map-model.ts';
import type { Messages } from '../../text/en.ts';
import { MESSAGE_NAMES } from '../../text/message-names.ts';
import type { FlightFrame, Frame } from '../../../app/state/app.ts';
import { requestLabel } from '../../wording/phone-text.ts';

/**
 * From this playback speed upwards, heartbeats and background traffic are too fast to follow, so
 * the map shows only a slowed-down sample of them.
 */
export const SAMPLED_FROM = 0.2;

export const SHAPES = {
  request: 'request',
  copy: 'copy',
  vote: 'vote',
  answer: 'answer',
  beat: 'vote',
  repair: 'copy',
} as const;

export interface DotsInput {
  readonly frame: Frame;
  readonly scenario: Scenario;
  readonly operations: ReadonlyMap<number, OperationRecord>;
  readonly words: Messages;
  readonly playbackSpeed: number;
  readonly showsMessageNames?: boolean;
  readonly labelOf?: (flight: FlightFrame) => string | undefined;
}

const REPLICA_REQUESTS: ReadonlySet<FlightFrame['kind']> = new Set([
  'read-request',
  'paxos-prepare',
  'paxos-read',
]);

/**
 * Converts the messages of an animation frame to dots on the map. Where an operation has several messages of one class,
 * such as a write sent to every replica, only the first gets a label.
 */
export function dotsOf({
  frame,
  scenario,
  operations,
  words,
  playbackSpeed,
  showsMessageNames,
  labelOf: customLabel,
}: DotsInput): DotModel[] {
  const labelled = new Set<string>();
  const dots: DotModel[] = [];
  for (const flight of frame.flights) {
    if (flight.prominence === 'background' && playbackSpeed >= SAMPLED_FROM) continue;
    const at = placeOf(flight, scenario);
    if (!at) continue;
    let label: string | null = null;
    if (flight.prominence === 'hero' && !flight.isDropped) {
      const own = customLabel?.(flight);
      const fan = `${flight.serves}/${own ?? flight.messageClass}`;
      if (!labelled.has(fan)) {
        labelled.add(fan);
        // If `showsMessageNames` is set, label a request between replicas with its message type instead of its operation.
        const isOwn = !showsMessageNames || !REPLICA_REQUESTS.has(flight.kind);
        label = own ?? (isOwn ? labelOf(flight, operations.get(flight.serves), words) : null);
      }
    }
    // Show the name of the message's type only if the message has no plain-language `label`.
    const name = showsMessageNames && label === null ? MESSAGE_NAMES[flight.kind] : undefined;
    dots.push({
      id: flight.id,
      shape: SHAPES[flight.messageClass],
      prominence: flight.prominence,
      at,
      direction: flight.direction,
      isDropped: flight.isDropped,
      label,
      ...(name !== undefined && { name }),
    });
  }
  return dots;
}

function placeOf(flight: FlightFrame, scenario: Scenario): DotModel['at'] | null {
  const { positionPerMille } = flight;
  if (flight.client >= 0) {
    const client = scenario.clients[flight.client];
    return client ? { client: client.id, positionPerMille } : null;
  }
  const fibre = scenario.fibres[flight.fibre];
  return fibre ? { fibre: fibre.id, positionPerMille } : null;
}

function labelOf(
  flight: FlightFrame,
  operation: OperationRecord | undefined,
  words: Messages,
): string | null {
  return operation && flight.messageClass === 'request' ? requestLabel(words, operation) : null;
}
