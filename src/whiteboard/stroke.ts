/**
 * Interprets a stroke that the user draws on the whiteboard's diagram. A stroke from one lane to
 * another delivers a message or starts a request, and a stroke along the gap between two lanes
 * partitions the network.
 */
import type { BoardAction } from './model.ts';
import type { BoardView } from './model/viewer.ts';
import { actionsCompletingChoice, cutsBetweenReplicas } from './choice.ts';
import type { PendingChoice } from './choice.ts';

/** A line that the user has drawn on the whiteboard's diagram. */
export interface Stroke {
  /**
   * Where the stroke begins, measured across the lanes (the diagram's lines for clients and
   * replicas). The first lane is at 0, the second at 1, and the gap between them at 0.5.
   */
  readonly from: number;
  /** The position at which the stroke ends, on the same scale as `from`. */
  readonly to: number;
  /** The stroke's length along the time axis, in pixels. */
  readonly alongPx: number;
}

const MIN_CUT_PX = 48;
/**
 * A point counts as on a lane if it is at most this far from the lane. Otherwise it is in the gap
 * between two lanes. The unit is the distance between neighbouring lanes.
 */
const REACH = 0.25;

const isInGap = (across: number): boolean => Math.abs(across - Math.round(across)) > REACH;

export function interpretStroke(
  view: BoardView,
  { from, to, alongPx }: Stroke,
): { readonly action: BoardAction } | { readonly choice: PendingChoice } | null {
  const lanes = view.diagram.lanes.map(({ id }) => id);
  if (isInGap(from) && isInGap(to) && Math.floor(from) === Math.floor(to)) {
    const side = lanes.slice(0, Math.ceil(from));
    const isBetweenLanes = side.length > 0 && side.length < lanes.length;
    const isCut = isBetweenLanes && alongPx >= MIN_CUT_PX && cutsBetweenReplicas(view).length > 0;
    return isCut ? { action: { kind: 'cut', side } } : null;
  }
  const sender = lanes[Math.round(from)];
  const receiver = lanes[Math.round(to)];
  const arriving = view.offers.messages.filter(
    (waiting) => waiting.to === receiver && !waiting.blockedBy,
  );
  // A message is normally delivered by a stroke from its sender to its receiver. Also accept a
  // stroke that starts in the gap next to the receiver, because that is where a waiting message is
  // drawn.
  const isPulled = isInGap(from) && Math.abs(from - Math.round(to)) < 1;
  const message =
    arriving.findLast((waiting) => waiting.from === sender) ?? (isPulled && arriving.at(-1));
  if (message) return { action: { kind: 'deliver', message: message.name } };
  if (!sender || !receiver || view.diagram.lanes[Math.round(to)]!.kind !== 'replica') return null;
  const choice = { kind: 'arrow', client: sender, replica: receiver } as const;
  return actionsCompletingChoice(view, choice).length > 0 ? { choice } : null;
}
