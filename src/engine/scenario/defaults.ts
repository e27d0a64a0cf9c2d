/** Fills in the fields that a scenario file may leave out. Links and saved runs always carry the values. */
import { SECOND } from '../model.ts';
import { SERVICE_MODES } from '../protocol/modes.ts';
import { fillEach, filled, fillOne } from '../validation/defaults.ts';
import { LIMITS } from '../validation/limits.ts';
import { fieldsIn } from '../validation/spelling.ts';
import type { UnknownFields } from '../validation/spelling.ts';
import { agreesOnBlocks } from './presets.ts';

const SCHEDULE = ['start', 'gapMin', 'gapMax', 'readShare', 'payMin', 'payMax'];

/** The fields that may have a default, keyed by the path of their object in the JSON Schema. */
export const DEFAULTED_FIELDS: Readonly<Record<string, readonly string[]>> = {
  '': ['detectionDelay'],
  'fibres[]': ['id'],
  'hosts[]': ['site'],
  'services.*': ['hosts'],
  'clients[]': ['site', 'service', 'host', 'access', 'deadline'],
  'clients[].workload': ['kind', 'keys', ...SCHEDULE],
  crowd: ['access', 'deadline', ...SCHEDULE],
  'cuts[]': ['groups'],
};

/**
 * Returns a list's items, up to the size limit. A longer list is rejected later, so its tail does
 * not matter.
 */
const itemsOf = (list: unknown): unknown[] =>
  Array.isArray(list) ? list.slice(0, LIMITS.hosts) : [];

/**
 * Returns true if the service is a blockchain. Blockchains need longer default timings, since six
 * confirmations on a longest chain take 12 s on average.
 */
const hasBlocks = ({ mode }: UnknownFields): boolean =>
  SERVICE_MODES.some((known) => known === mode && agreesOnBlocks(known));

/**
 * Returns the defaults of a workload's schedule. If only one end of a range is given, the other end
 * defaults to the same value. The first request is sent after Raft's first election.
 */
function scheduleDefaults(
  { gapMin, gapMax, payMin, payMax, writesTime }: UnknownFields,
  service: UnknownFields,
): UnknownFields {
  // Use a long gap for blockchains, because a client abandons its open request when the next is
  // due, whatever its deadline.
  const gap = hasBlocks(service) ? 30 * SECOND : SECOND;
  const amount = writesTime === true ? 0 : 1;
  return {
    start: SECOND,
    gapMin: gapMax ?? gap,
    gapMax: gapMin ?? gap,
    readShare: 0.5,
    payMin: payMax ?? amount,
    payMax: payMin ?? amount,
  };
}

const connectionDefaults = (service: UnknownFields): UnknownFields => ({
  access: '1 ms',
  deadline: hasBlocks(service) ? 60 * SECOND : SECOND,
});

function filledClient(
  client: UnknownFields,
  services: UnknownFields,
  siteOf: ReadonlyMap<unknown, unknown>,
): UnknownFields {
  const names = Object.keys(services);
  const name = client['service'] ?? (names.length === 1 ? names[0] : undefined);
  const service = fieldsIn(typeof name === 'string' ? services[name] : undefined);
  const host = itemsOf(service['hosts']).find((id) => siteOf.get(id) === client['site']);
  // If the host is unknown, use any site, so that validation reports the unknown host rather than a
  // missing site.
  const site =
    'host' in client ? (siteOf.get(client['host']) ?? [...siteOf.values()][0]) : undefined;
  const workload = fillOne(client['workload'], (given) => {
    const keys = 'key' in client ? [client['key']] : Object.keys(fieldsIn(service['initial']));
    return filled(given, { kind: 'open-loop', keys, ...scheduleDefaults(given, service) });
  });
  return filled(
    client,
    { service: name, site, host, ...connectionDefaults(service) },
    { workload },
  );
}

export function withDefaults(scenario: UnknownFields): UnknownFields {
  const sites = itemsOf(scenario['sites']).map((site) => fieldsIn(site)['id']);
  const hosts = fillEach(scenario['hosts'], (host) =>
    filled(host, { site: sites.find((id) => id === host['id']) }),
  );
  const siteOf = new Map(
    itemsOf(hosts)
      .map(fieldsIn)
      .map(({ id, site }) => [id, site]),
  );
  const services = fillEach(scenario['services'], (service) =>
    filled(service, { hosts: [...siteOf.keys()] }),
  );
  const byName = fieldsIn(services);
  return filled(
    scenario,
    { detectionDelay: '200 ms' },
    {
      hosts,
      services,
      fibres: fillEach(scenario['fibres'], (fibre) => {
        const { a, b } = fibre;
        return filled(fibre, {
          id: typeof a === 'string' && typeof b === 'string' ? `${a}-${b}` : undefined,
        });
      }),
      clients: fillEach(scenario['clients'], (client) => filledClient(client, byName, siteOf)),
      crowd: fillOne(scenario['crowd'], (crowd) => {
        const { service: name } = crowd;
        const service = typeof name === 'string' ? byName[name] : Object.values(byName)[0];
        return filled(crowd, {
          ...connectionDefaults(fieldsIn(service)),
          ...scheduleDefaults(crowd, fieldsIn(service)),
        });
      }),
      cuts: fillEach(scenario['cuts'], (cut) => filled(cut, { groups: [] })),
    },
  );
}
