/**
 * Encodes the `meant` field of interventions as a flat list of integers. That field records the
 * user's intent, such as "crash whichever host is the leader", separately from the concrete target.
 *
 * Each entry is the intervention's index, a code, and the arguments. Ids are written as indexes
 * into the resolved scenario. New codes may be added, but existing codes must never change:
 * - 0 leaderOf: service
 * - 1 follows: fault
 * - 2 ledBy: service, host
 * - 3 stop: client, time from the payment to the intervention, stop
 */
import type { Intervention, Scenario, InterventionIntent } from '../../engine/internal.ts';
import { PackedNumberReader } from './number-reader.ts';
import { LINK_PAYMENT_STOPS } from './tables.ts';

/** Encodes the `meant` fields of the interventions as numbers for a share link. */
export function packIntents(
  interventions: readonly Intervention[],
  { services, hosts, clients }: Scenario,
): number[] {
  const serviceAt = (id: string): number => Object.keys(services).indexOf(id);
  return interventions.flatMap(({ at, meant: { leaderOf, follows, ledBy, stop } = {} }, index) =>
    [
      leaderOf !== undefined && [0, serviceAt(leaderOf)],
      follows !== undefined && [1, follows],
      ledBy && [2, serviceAt(ledBy.service), hosts.findIndex(({ id }) => id === ledBy.host)],
      stop && [
        3,
        clients.findIndex(({ id }) => id === stop.client),
        at - stop.paidAt,
        LINK_PAYMENT_STOPS.indexOf(stop.name),
      ],
    ].flatMap((numbers) => (numbers ? [index, ...numbers] : [])),
  );
}

/**
 * Decodes `numbers` and returns the interventions with their `meant` fields filled in. Returns null
 * if the list is truncated or has an invalid code or index.
 */
export function unpackIntents(
  interventions: readonly Intervention[],
  numbers: readonly number[],
  scenario: Scenario,
): Intervention[] | null {
  const reader = new PackedNumberReader(numbers);
  const all = [...interventions];
  while (!reader.done) {
    const index = reader.next();
    const intervention = all[index];
    const meant = intervention && unpack(intervention, reader, scenario);
    if (!meant || reader.isCorrupt) return null;
    all[index] = { ...intervention, meant: { ...intervention.meant, ...meant } };
  }
  return all;
}

function unpack(
  { at }: Intervention,
  reader: PackedNumberReader,
  { hosts, clients, ...scenario }: Scenario,
): InterventionIntent | null {
  const services = Object.keys(scenario.services).map((id) => ({ id }));
  switch (reader.next()) {
    case 0:
      return { leaderOf: reader.idOf(services) };
    case 1:
      return { follows: reader.next() };
    case 2:
      return { ledBy: { service: reader.idOf(services), host: reader.idOf(hosts) } };
    case 3: {
      const client = reader.idOf(clients);
      const paidAt = at - reader.next();
      const name = LINK_PAYMENT_STOPS[reader.next()];
      return name ? { stop: { client, paidAt, name } } : null;
    }
    default:
      return null;
  }
}
