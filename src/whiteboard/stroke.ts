/** What a stroke on the diagram means: an arrow between two lanes, or a cut along the gap between them. */
import type { BoardAction } from './model.ts';
import type { BoardView } from './model/viewer.ts';
import { actionsFor, cutsBetweenReplicas } from './choice.ts';
import type { Choice } from './choice.ts';

export interface Stroke {
  /** Where it begins and ends across the lanes. The first lane is at 0, and the gap after it at 0.5. */
  readonly from: number;
  readonly to: number;
  /** How far it runs along the time axis. */
  readonly alongPx: number;
}

const LEAST_CUT_PX = 48;
/** How near to a lane a point must be to mean that lane, and not the gap beside it. */
const REACH = 0.25;

const isInGap = (across: number): boolean => Math.abs(across - Math.round(across)) > REACH;

export function meaningOf(
  view: BoardView,
  { from, to, alongPx }: Stroke,
): { readonly action: BoardAction } | { readonly choice: Choice } | null {
  const lanes = view.diagram.lanes.map(({ id }) => id);
  if (isInGap(from) && isInGap(to) && Math.floor(from) === Math.floor(to)) {
    const side = lanes.slice(0, Math.ceil(from));
    const isBetweenLanes = side.length > 0 && side.length < lanes.length;
    const isCut = isBetweenLanes && alongPx >= LEAST_CUT_PX && cutsBetweenReplicas(view).length > 0;
    return isCut ? { action: { kind: 'cut', side } } : null;
  }
  const sender = lanes[Math.round(from)];
  const receiver = lanes[Math.round(to)];
  const arriving = view.offers.messages.filter((one) => one.to === receiver && !one.blockedBy);
  // A waiting message is drawn in the gap beside its receiver, and can be pulled from there.
  const isPulled = isInGap(from) && Math.abs(from - Math.round(to)) < 1;
  const message = arriving.findLast((one) => one.from === sender) ?? (isPulled && arriving.at(-1));
  if (message) return { action: { kind: 'deliver', message: message.name } };
  if (!sender || !receiver || view.diagram.lanes[Math.round(to)]!.kind !== 'replica') return null;
  const choice = { kind: 'arrow', client: sender, replica: receiver } as const;
  return actionsFor(view, choice).length > 0 ? { choice } : null;
}
