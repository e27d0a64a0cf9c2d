/**
 * Measures the round-trip time to each peer, so that a coordinator can ask the nearest replicas.
 * Heartbeats echo timestamps (RFC 7323), and the measured times are smoothed as in TCP (RFC 6298,
 * section 2).
 *
 * Cassandra's "dynamic snitch" has the same purpose. It measures the latency of reads instead of
 * heartbeats, so unlike this model it also detects slow hosts.
 */
import type { Micros, ReplicaId } from '../../model.ts';
import { tracksStaleness, deliveryWatermarkFor } from './staleness-bounds.ts';
import type { DynamoConfig, DynamoState, Heartbeat, DynamoStep, PeerRoundTrip } from './types.ts';

/** A placeholder round-trip time that is longer than any real round trip. */
const FAR: Micros = 1e15;
/** The round-trip measurements of a peer from which no heartbeat has arrived yet. */
export const UNMEASURED_ROUND_TRIP: PeerRoundTrip = {
  heartbeatSentAt: null,
  heardAt: 0,
  roundTrip: FAR,
  roundTripDeviation: FAR,
};

/** Builds the heartbeat message to send to `peer` now. */
export function heartbeatFor(step: DynamoStep, peer: ReplicaId): Heartbeat {
  const { state, config, monotonicNow } = step;
  const { heartbeatSentAt, heardAt } = state.peerRoutes[peer]!;
  const beat = {
    kind: 'heartbeat',
    sentAt: monotonicNow,
    echo: heartbeatSentAt,
    held: monotonicNow - heardAt,
  } as const;
  const upTo = tracksStaleness(config) ? deliveryWatermarkFor(step, peer) : null;
  return upTo === null ? beat : { ...beat, upTo };
}

/** Updates the round-trip estimate for a heartbeat's sender. `steady` is the arrival time on the monotonic clock. */
export function measureRoundTrip(
  state: DynamoState,
  { suspectAfter }: DynamoConfig,
  steady: Micros,
  from: ReplicaId,
  { sentAt: heartbeatSentAt, echo, held }: Heartbeat,
): void {
  let { roundTrip, roundTripDeviation } = state.peerRoutes[from]!;
  if (echo !== null && held > suspectAfter) {
    // `held` is the time since the peer last received a heartbeat from this replica. It exceeds the
    // failure timeout, so treat the peer as the farthest one.
    roundTrip = FAR;
    roundTripDeviation = 0;
  } else if (echo !== null) {
    // Do not let the measurement go below 0. Clock drift can make a short round trip come out
    // slightly negative.
    const measured = Math.max(0, steady - echo - held);
    const isFirst = roundTrip === FAR;
    roundTripDeviation = isFirst
      ? measured / 2
      : (3 * roundTripDeviation + Math.abs(roundTrip - measured)) / 4;
    roundTrip = isFirst ? measured : (7 * roundTrip + measured) / 8;
  }
  state.peerRoutes[from] = { heartbeatSentAt, heardAt: steady, roundTrip, roundTripDeviation };
}

/**
 * Returns a replica's rank by distance from this replica. A lower rank is nearer, and equally near
 * replicas share a rank.
 */
export function proximityRankOf(
  { self, peersByDistance }: DynamoState,
  replica: ReplicaId,
): number {
  return replica === self ? -1 : peersByDistance.findIndex((group) => group.includes(replica));
}

/**
 * Re-ranks the peers if their order by round-trip time has changed. Differences that jitter could
 * explain are ignored, because each re-ranking clears `placements`, the cache of which replicas to
 * contact for each key.
 */
export function rerankPeersByDistance(state: DynamoState): void {
  if (isInOrder(state)) return;
  state.peersByDistance = grouped(state);
  state.placements = new Map();
}

const atLeast = ({ roundTrip, roundTripDeviation }: PeerRoundTrip): Micros =>
  roundTrip - roundTripDeviation;
const atMost = ({ roundTrip, roundTripDeviation }: PeerRoundTrip): Micros =>
  roundTrip + roundTripDeviation;

/**
 * Returns true if the peer groups in `peersByDistance` are still sorted by measured round-trip
 * time, allowing for jitter.
 */
function isInOrder({ peerRoutes, peersByDistance }: DynamoState): boolean {
  let nearest = Infinity;
  for (let i = peersByDistance.length - 1; i >= 0; i -= 1) {
    const group = peersByDistance[i]!;
    for (const peer of group) nearest = Math.min(nearest, atMost(peerRoutes[peer]!));
    for (const peer of group) if (atLeast(peerRoutes[peer]!) > nearest) return false;
  }
  return true;
}

function grouped({ peers, peerRoutes }: DynamoState): DynamoState['peersByDistance'] {
  const roundTrips = new Set(peers.map((peer) => peerRoutes[peer]!.roundTrip));
  return [...roundTrips]
    .toSorted((a, b) => a - b)
    .map((roundTrip) => peers.filter((peer) => peerRoutes[peer]!.roundTrip === roundTrip));
}
