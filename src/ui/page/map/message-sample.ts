/**
 * At normal speed a message crosses its link within a frame or two. This keeps a sample of the run's messages, one for
 * each link and direction, and replays each one's hop slowly enough to follow.
 */
import type { Scenario } from '../../../engine/index.ts';
import { RECEIVER_OFFSET } from '../../../render/fault-marks.ts';
import type { DotModel } from '../../../render/map-model.ts';
import type { FlightFrame, Frame } from '../../../store/state/app.ts';
import type { RunSummary } from '../../../store/state/state.ts';
import { SHAPES } from './dots.ts';

/** Playing time in which a sampled message crosses a whole link. */
export const HOP_MS = 1500;
/** A link's direction stays empty for up to this long after each message, so that the links do not move in step. */
const REST_MS = 1300;

interface Sampled {
  readonly flight: FlightFrame;
  readonly since: number;
  readonly lostAt: number | null;
}

type Network = Pick<RunSummary, 'cuts' | 'faults'>;

function lossOf(
  { died, where, heading, to }: FlightFrame,
  { replicas }: Frame,
  { faults }: Network,
): number | null {
  if (!died) return null;
  const hasArrived = where === (heading === 1 ? 1000 : 0);
  // The engine drops a blocked message at its receiver, but the map draws the block before it.
  const isBlocked = hasArrived && faults.blocked.length > 0 && replicas[to]?.up;
  return isBlocked ? where - heading * RECEIVER_OFFSET : where;
}

export class MessageSample {
  private readonly lanes = new Map<number, Sampled>();
  private now = 0;

  clear(): void {
    this.lanes.clear();
  }

  /** Advances the sample by `ms` of playing time, and fills its empty lanes from `frame`. */
  advance(ms: number, frame: Frame, { fibres }: Scenario, network: Network): DotModel[] {
    const { lanes } = this;
    this.now += ms;
    const crossesCut = ({ died, fibre }: FlightFrame): boolean =>
      !died && network.cuts[fibres[fibre]!.id] !== undefined;
    for (const flight of ms > 0 ? frame.flights : []) {
      if (!fibres[flight.fibre] || flight.weight === 'hero' || crossesCut(flight)) continue;
      const lane = flight.heading * (flight.fibre + 1);
      const held = lanes.get(lane);
      // A message that was sampled in flight may turn out to be lost.
      if (!held || held.flight.id === flight.id)
        lanes.set(lane, {
          flight,
          since: held?.since ?? this.now,
          lostAt: lossOf(flight, frame, network),
        });
    }
    const dots: DotModel[] = [];
    for (const [lane, { flight, since, lostAt }] of lanes) {
      const { id, heading } = flight;
      const age = this.now - since;
      const fibre = fibres[flight.fibre]?.id;
      if (fibre === undefined || crossesCut(flight) || age > HOP_MS + ((id * 619) % REST_MS)) {
        lanes.delete(lane);
        continue;
      }
      const where = (heading === 1 ? 0 : 1000) + (heading * 1000 * age) / HOP_MS;
      const died = lostAt !== null && heading * (where - lostAt) >= 0;
      if (!died && age > HOP_MS) continue;
      dots.push({
        id,
        shape: SHAPES[flight.messageClass],
        weight: 'sampled',
        at: { fibre, where: died ? lostAt : where },
        heading,
        died,
        ...(lostAt !== null && { lostAt }),
        label: null,
      });
    }
    return dots;
  }
}
