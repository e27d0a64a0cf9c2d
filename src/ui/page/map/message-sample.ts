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

/** Playing time of a sampled message's hop, in ms. It varies by message, so that the links do not move in step. */
const hopOf = ({ id }: FlightFrame): number => 1200 + ((id * 619) % 800);
/** After a hop, the lane is kept this long for a write. Heartbeats would otherwise crowd the writes out. */
const REST_MS = 700;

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
      const isHeld = held?.flight.id === flight.id;
      const isFree =
        !held ||
        (flight.messageClass === 'copy' && this.now - ms - held.since > hopOf(held.flight));
      if (isHeld || isFree)
        lanes.set(lane, {
          flight,
          since: isHeld ? held.since : this.now,
          lostAt: lossOf(flight, frame, network),
        });
    }
    const dots: DotModel[] = [];
    for (const [lane, { flight, since, lostAt }] of lanes) {
      const { id, heading } = flight;
      const age = this.now - since;
      const fibre = fibres[flight.fibre]?.id;
      if (fibre === undefined || crossesCut(flight) || age > hopOf(flight) + REST_MS) {
        lanes.delete(lane);
        continue;
      }
      const start = heading === 1 ? 0 : 1000;
      const done = Math.min(1, age / hopOf(flight));
      if (done === 1 && lostAt === null) continue;
      dots.push({
        id,
        shape: SHAPES[flight.messageClass],
        weight: 'sampled',
        at: { fibre, where: start + done * ((lostAt ?? 1000 - start) - start) },
        heading,
        died: done === 1,
        ...(lostAt !== null && { lostAt }),
        label: null,
      });
    }
    return dots;
  }
}
