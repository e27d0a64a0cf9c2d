/**
 * Fills in the fields that a scenario file may leave out. Share links and saved runs always include
 * these fields.
 */
import { SECOND } from '../model.ts';
import { ALL_MODES } from '../protocol/modes.ts';
import { fillEachItem, withMissingFields, fillIfObject } from '../validation/defaults.ts';
import { LIMITS } from '../validation/limits.ts';
import { asRecordObject } from '../validation/spelling.ts';
import type { UnknownFields } from '../validation/spelling.ts';
import { isBlockchainMode } from './presets.ts';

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
 * Returns a list's items, up to the size limit. The remaining items can be ignored, because
 * validation will reject a list that is too long.
 */
const itemsOf = (list: unknown): unknown[] =>
  Array.isArray(list) ? list.slice(0, LIMITS.hosts) : [];

/**
 * Returns true if the service is a blockchain. Blockchains need longer default timings, since six
 * confirmations on a longest chain take 12 s on average.
 */
const hasBlocks = ({ mode }: UnknownFields): boolean =>
  ALL_MODES.some((known) => known === mode && isBlockchainMode(known));

/**
 * Returns the defaults of a workload's schedule. If only one end of a range, such as `gapMin`, is
 * given, the other end gets the same value. The default `start` leaves time for Raft's first
 * election.
 */
function scheduleDefaults(
  { gapMin, gapMax, payMin, payMax, writesTime }: UnknownFields,
  service: UnknownFields,
): UnknownFields {
  // Leave a long gap between requests to a blockchain, which answers slowly. With a short gap, a
  // client would abandon its open request as soon as the next one was due, even before the
  // deadline.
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
  const service = asRecordObject(typeof name === 'string' ? services[name] : undefined);
  const host = itemsOf(service['hosts']).find((id) => siteOf.get(id) === client['site']);
  // If the host is unknown, use any site, so that validation reports the unknown host rather than a
  // missing site.
  const site =
    'host' in client ? (siteOf.get(client['host']) ?? [...siteOf.values()][0]) : undefined;
  const workload = fillIfObject(client['workload'], (given) => {
    const keys =
      'key' in client ? [client['key']] : Object.keys(asRecordObject(service['initial']));
    return withMissingFields(given, {
      kind: 'open-loop',
      keys,
      ...scheduleDefaults(given, service),
    });
  });
  return withMissingFields(
    client,
    { service: name, site, host, ...connectionDefaults(service) },
    { workload },
  );
}

export function withScenarioDefaults(scenario: UnknownFields): UnknownFields {
  const sites = itemsOf(scenario['sites']).map((site) => asRecordObject(site)['id']);
  const hosts = fillEachItem(scenario['hosts'], (host) =>
    withMissingFields(host, { site: sites.find((id) => id === host['id']) }),
  );
  const siteOf = new Map(
    itemsOf(hosts)
      .map(asRecordObject)
      .map(({ id, site }) => [id, site]),
  );
  const services = fillEachItem(scenario['services'], (service) =>
    withMissingFields(service, { hosts: [...siteOf.keys()] }),
  );
  const byName = asRecordObject(services);
  return withMissingFields(
    scenario,
    { detectionDelay: '200 ms' },
    {
      hosts,
      services,
      fibres: fillEachItem(scenario['fibres'], (fibre) => {
        const { a, b } = fibre;
        return withMissingFields(fibre, {
          id: typeof a === 'string' && typeof b === 'string' ? `${a}-${b}` : undefined,
        });
      }),
      clients: fillEachItem(scenario['clients'], (client) => filledClient(client, byName, siteOf)),
      crowd: fillIfObject(scenario['crowd'], (crowd) => {
        const { service: name } = crowd;
        const service = typeof name === 'string' ? byName[name] : Object.values(byName)[0];
        return withMissingFields(crowd, {
          ...connectionDefaults(asRecordObject(service)),
          ...scheduleDefaults(crowd, asRecordObject(service)),
        });
      }),
      cuts: fillEachItem(scenario['cuts'], (cut) => withMissingFields(cut, { groups: [] })),
    },
  );
}
