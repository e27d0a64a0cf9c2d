/**
 * What the page looks at: one service, and of its keys those that hold the same. Wallets are all alike; a
 * station's minutes and its platform are not, and neither are likes and seats.
 */
import type {
  ClientSettings,
  Key,
  KeySettings,
  OperationRecord,
  Scenario,
  ServiceSettings,
  Unit,
} from '../../engine/index.ts';

/** What a key holds, as people speak of it. */
export type KeptName = 'rupees' | Unit | 'count' | 'board' | 'list' | 'text';

export interface LookedAt {
  readonly service: string;
  readonly key: Key;
  readonly settings: ServiceSettings;
  readonly kept: KeptName;
  /** People look at the sign itself: it has what they are told, whatever its copy holds. */
  readonly isBoard: boolean;
  /** Versions that know nothing of each other become one: none of them has an author of its own. */
  readonly merges: boolean;
  /** It keeps operations that call other services, and no value of its own. */
  readonly isFlow: boolean;
  /** A flow whose requests name a payee. */
  readonly isTransfer: boolean;
  /** Its clients ask flows at other services, such as card terminals, which call it. */
  readonly isBehindFlows: boolean;
  /** Its value is the sum of its writes, so each host's part of it can be shown. */
  readonly addsUp: boolean;
  /** The checker judges the order of its answers: it neither merges nor keeps each change by itself. */
  readonly isRegister: boolean;
  /** What is checked of its money: that none is created, or that the ledger agrees with the answers. */
  readonly audit: 'moneyCreated' | 'reconciliation' | undefined;
  /** It approves first and reconciles later: a ledger, a clearing centre, or an account behind flows. */
  readonly isBilled: boolean;
}

/** What people do with it, where they do more than look. */
export const CHANGES: Readonly<Record<KeptName, 'pay' | 'add' | 'set' | null>> = {
  rupees: 'pay',
  seats: 'pay',
  likes: 'add',
  count: 'add',
  minutes: 'set',
  platform: 'set',
  board: 'set',
  // These have acts of their own.
  list: null,
  text: null,
};

const BARE = {
  counter: 'count',
  board: 'board',
  wallet: 'rupees',
  set: 'list',
  shares: 'count',
  text: 'text',
  account: 'rupees',
  payments: 'rupees',
  saga: 'rupees',
  'two-phase': 'rupees',
  ledger: 'rupees',
  terminal: 'rupees',
  orders: 'rupees',
  clearing: 'rupees',
  flow: 'rupees',
} as const;

const AUDITS: Readonly<Record<string, LookedAt['audit']>> = {
  payments: 'moneyCreated',
  saga: 'moneyCreated',
  'two-phase': 'moneyCreated',
  flow: 'moneyCreated',
  ledger: 'reconciliation',
  clearing: 'reconciliation',
};

/** The kinds that keep each change by itself. */
const LOGGED = /^(account|payments|saga|two-phase|terminal|orders|clearing|flow)$/;

/** By `keys`, of which the longest beginning counts, as the engine reads them. */
function groupOf({ keys }: Pick<ServiceSettings, 'keys'>, key: Key): KeySettings | undefined {
  const [group] = Object.entries(keys ?? {})
    .filter(([beginning]) => key.startsWith(beginning))
    .toSorted(([a], [b]) => b.length - a.length);
  return group?.[1];
}

export function keptBy(settings: Pick<ServiceSettings, 'keys'>, key: Key): KeptName {
  const group = groupOf(settings, key);
  return group ? (group.unit ?? BARE[group.kind]) : 'rupees';
}

const FLOWS = /^(?:payments|saga|two-phase|terminal|orders|flow)$/;
const TRANSFERS = /^(?:payments|saga|two-phase)$/;
const SUMS = /^(?:counter|shares|ledger|account|clearing)$/;

export const isFlow = (settings: Pick<ServiceSettings, 'keys'>, key: Key): boolean =>
  FLOWS.test(groupOf(settings, key)?.kind ?? '');

function sightOf(services: Scenario['services'], service: string, key: Key): LookedAt {
  const settings = services[service]!;
  const { kind, flow, join = 'last-writer' } = groupOf(settings, key) ?? {};
  const isBehindFlows =
    key.startsWith(`${service}:`) &&
    !isFlow(settings, key) &&
    Object.values(services).some((one) => isFlow(one, key));
  return {
    service,
    key,
    settings,
    kept: keptBy(settings, key),
    isBoard: kind === 'board',
    merges: join !== 'last-writer',
    isFlow: isFlow(settings, key),
    isTransfer: flow?.request === 'pay-to' || TRANSFERS.test(kind ?? ''),
    isBehindFlows,
    addsUp: SUMS.test(kind ?? ''),
    isBilled: isBehindFlows || kind === 'ledger' || kind === 'clearing',
    isRegister: join === 'last-writer' && !LOGGED.test(kind ?? ''),
    audit: isBehindFlows ? 'reconciliation' : kind && AUDITS[kind],
  };
}

export function lookedAt({ services, clients, shown }: Scenario): LookedAt {
  const service = shown?.service ?? Object.keys(services)[0] ?? '';
  const settings = services[service];
  if (!settings) throw new Error('a scenario has at least one service');
  const owner = clients.find((one) => one.key !== undefined && one.service === service);
  const key = shown?.key ?? owner?.key ?? Object.keys(settings.initial)[0] ?? '';
  return sightOf(services, service, key);
}

/** The scenario with something else to look at, if it has that. */
export const lookingAt = (scenario: Scenario, shown: Scenario['shown'] | null): Scenario =>
  shown && scenario.services[shown.service]?.initial[shown.key] !== undefined
    ? { ...scenario, shown }
    : scenario;

/** Several services that keep nothing but wallets are one to the page: people of all of them are on it. */
const areAllWallets = ({ services }: Scenario): boolean =>
  Object.values(services).every(({ keys }) => keys === undefined);

/** All that can be looked at: of each service one key for each thing it keeps. */
export const sights = (scenario: Scenario): readonly LookedAt[] =>
  areAllWallets(scenario) || lookedAt(scenario).isTransfer
    ? [lookedAt(scenario)]
    : sightsOf(scenario);

const sightsOf = ({ services }: Scenario): readonly LookedAt[] =>
  Object.entries(services).flatMap(([service, settings]) => {
    const seen = new Map<KeptName, LookedAt>();
    for (const key of Object.keys(settings.initial)) {
      const sight = sightOf(services, service, key);
      // A terminal or an order book is seen with the service that keeps its accounts.
      const isDoor = /terminal|orders/.test(groupOf(settings, key)?.kind ?? '');
      if (!isDoor && !seen.has(sight.kept)) seen.set(sight.kept, sight);
    }
    return [...seen.values()];
  });

/** Whether who asks that service for that key asks the one that is looked at, or a door to it. */
const isAsked = ({ service, isBilled }: LookedAt, asked: string, key: Key): boolean =>
  asked === service || (isBilled && key.startsWith(`${service}:`));

/** The key that a phone asks for: its own, unless that holds something else. Null: it asks another service. */
export function keyOf(scenario: Scenario, looked: LookedAt, client: ClientSettings): Key | null {
  const { key, settings, kept } = looked;
  if (client.key === undefined || client.workload) return null;
  if (areAllWallets(scenario)) return client.key;
  if (!isAsked(looked, client.service, client.key)) return null;
  return keptBy(settings, client.key) === kept ? client.key : key;
}

/** Whether an operation is about what is looked at. */
export function isAbout(looked: LookedAt) {
  const { has } = partOf(looked);
  return (one: Pick<OperationRecord, 'service' | 'op'>): boolean =>
    isAsked(looked, one.service, one.op.key) && has(one.op.key);
}

/** The keys that it is about, for the measures. */
export const partOf = ({ service, settings, kept, isBilled }: LookedAt) => ({
  service,
  isBilled,
  has: (key: Key): boolean => keptBy(settings, key) === kept,
});

/** The keys that the page measures; undefined: all of them. */
export function measuredPart(scenario: Scenario): ReturnType<typeof partOf> | undefined {
  const looked = lookedAt(scenario);
  const isPart = looked.merges || looked.isBilled || sights(scenario).length > 1;
  return isPart ? partOf(looked) : undefined;
}
