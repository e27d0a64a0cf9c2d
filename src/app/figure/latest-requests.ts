import type { Run, Scenario, Mechanism } from '../../engine/internal.ts';
import { focusOf } from '../run/focus.ts';
import { typicalLatency } from '../run/pace.ts';

/** A request through a leader takes four hops. */
const HOPS = 4;
const MAX_ROWS = 7;

/** A sequence diagram of the phones' last request, and of those just before it. Undefined if there is none. */
export function latestRequests({ interventions }: Run, scenario: Scenario): Mechanism | undefined {
  const hop = Math.max(1000, ...scenario.fibres.map(({ latency }) => typicalLatency(latency)));
  const all = interventions.filter((one) => one.kind === 'invoke');
  const last = all.at(-1);
  if (!last) return undefined;
  const requests = all.filter(({ at }) => last.at - at <= HOPS * hop);
  const first = requests[0]!;
  const clients = scenario.clients.filter(({ id }) => requests.some(({ client }) => client === id));
  const latitudeOf = (site: string | undefined): number =>
    scenario.sites.find(({ id }) => id === site)?.lat ?? 0;
  const { hosts } = focusOf(scenario).settings;
  const replicas = scenario.hosts
    .filter(({ id }) => hosts.includes(id))
    .slice(0, Math.max(1, MAX_ROWS - clients.length));
  const middle = replicas.reduce((sum, { site }) => sum + latitudeOf(site), 0) / replicas.length;
  // From north to south, as on the map, with each phone on the outer side of its replica.
  const rows = [
    ...replicas.map(({ id, site }) => ({ id, latitude: latitudeOf(site) })),
    ...clients.map(({ id, site }) => ({
      id,
      latitude: latitudeOf(site) + Math.sign(latitudeOf(site) - middle) * 1e-6,
    })),
  ].toSorted((a, b) => b.latitude - a.latitude);
  // Room for the first values on the left, and for the last answer on the right.
  const margin = Math.round(hop / 2);
  return {
    view: 'sequence',
    from: Math.max(0, first.at - margin),
    span: Math.round(last.at - first.at + 2 * margin + HOPS * hop),
    rows: [...new Set(rows.map(({ id }) => id))],
  };
}
