/** View model of the quorum panel (Tunable mode): its settings, their defaults and the resulting quorums. */
import {
  quorumAnalysisOf,
  dynamoConfig,
  resolveScenario,
  resolveService,
  supportsSerialLevels,
  isSerialLevel,
} from '../../engine/internal.ts';
import type {
  QuorumAnalysis,
  ConsistencyLevelName,
  Micros,
  Mode,
  Run,
  Scenario,
} from '../../engine/internal.ts';
import { withFocus } from './focus.ts';
import { mainServiceOf } from './main-service.ts';
import {
  REPLICA_COUNT_FIELDS,
  MODE_PRESET_FIELDS,
  serviceFieldPath,
  switchRunMode,
} from './tuning.ts';
import type { ReplicaCountField, ModePresetField } from './tuning.ts';
import type { SettingChange } from '../state/state.ts';

export interface QuorumSettings {
  readonly read: ConsistencyLevelName | number;
  readonly write: ConsistencyLevelName | number;
  readonly quorum: 'strict' | 'sloppy';
  readonly readRepair: 'off' | 'async' | 'blocking';
  readonly 'dynamo.hintedHandoff': boolean;
  readonly 'dynamo.antiEntropyInterval': Micros;
  readonly 'dynamo.timestampSource': 'coordinator' | 'client';
}

/**
 * Where a setting's value comes from:
 * - `rule`: the selected mode.
 * - `shipped`: the default of the real database being modelled.
 * - `service`: the scenario.
 * - `hand`: the user.
 */
type SettingOrigin = 'rule' | 'shipped' | 'service' | 'hand';

/** What the quorum panel shows for one service. */
export interface TunableService {
  readonly serviceId: string;
  /** The key whose replicas are shown, since placement can differ by key. */
  readonly shownKey: string;
  /**
   * The run's current consistency mode. The quorum panel shows the settings of `editedMode`, which
   * can be a different mode. Editing one of those settings switches the run to `editedMode`.
   */
  readonly mode: Mode;
  readonly editedMode: Mode;
  readonly values: QuorumSettings;
  /** The default settings of `editedMode`, before any overrides. */
  readonly modeDefaults: QuorumSettings;
  readonly origin: Readonly<Record<ModePresetField, SettingOrigin>>;
  readonly isReplicaCountSetByUser: boolean;
  readonly levels: readonly ConsistencyLevelName[];
  readonly quorumAnalysis: QuorumAnalysis;
  readonly clientTimeouts: ClientTimeouts;
}

/**
 * The deadline and retry count of the user-controlled clients. Each value is null if the clients do
 * not all have the same value.
 */
interface ClientTimeouts {
  readonly clientIds: readonly string[];
  readonly deadline: Micros | null;
  readonly retries: number | null;
  readonly isSetByUser: boolean;
}

/**
 * Describes the quorum settings that the service in `focus` has under Tunable mode. Returns null if
 * the scenario is invalid, which never happens in the UI.
 */
export function describeTunableService(
  run: Run,
  savedTunableSettings: Run['settings'],
  focus?: Scenario['shown'],
): TunableService | null {
  const now = resolveScenario(run);
  const shown = switchRunMode(run, 'tunable', savedTunableSettings, focus).run;
  const asTunable = resolveScenario(shown);
  const asWritten = resolveScenario({ ...shown, settings: [] });
  if (!now.ok || !asTunable.ok || !asWritten.ok) return null;
  const { id, settings } = mainServiceOf(withFocus(asTunable.value, focus));
  const { mode } = mainServiceOf(withFocus(now.value, focus)).settings;
  const { hosts, initial } = settings;
  const values = valuesOf(asTunable.value, id);
  const modeDefaults = valuesOf(
    withService(asTunable.value, id, { mode: settings.mode, hosts, initial }),
    id,
  );
  const written = valuesOf(asWritten.value, id);
  const userSetPaths = new Set(shown.settings.map(({ path }) => path));
  const originOf = (field: ModePresetField): SettingOrigin => {
    if (userSetPaths.has(serviceFieldPath(id, field))) return 'hand';
    if (written[field] !== modeDefaults[field]) return 'service';
    return values[field] === modeDefaults[field] ? 'rule' : 'shipped';
  };
  const shownKey = phoneKey(asTunable.value, id);
  const quorumAnalysis = quorumAnalysisOf(asTunable.value, id, shownKey);
  return {
    serviceId: id,
    shownKey,
    mode,
    editedMode: settings.mode,
    values,
    modeDefaults,
    origin: Object.fromEntries(
      MODE_PRESET_FIELDS.map((field) => [field, originOf(field)]),
    ) as Record<ModePresetField, SettingOrigin>,
    isReplicaCountSetByUser: userSetPaths.has(
      serviceFieldPath(id, replicaCountField(quorumAnalysis)),
    ),
    levels: levelsFor(quorumAnalysis, [values.read, values.write]).filter(
      (level) => !isSerialLevel(level) || supportsSerialLevels(settings),
    ),
    quorumAnalysis,
    clientTimeouts: clientTimeoutsOf(asTunable.value, id, userSetPaths),
  };
}

function withService(
  scenario: Scenario,
  id: string,
  service: Scenario['services'][string],
): Scenario {
  return { ...scenario, services: { ...scenario.services, [id]: service } };
}

function valuesOf(scenario: Scenario, id: string): QuorumSettings {
  const service = resolveService(id, scenario.services[id]!);
  const { read, write, quorum, readRepair } = service;
  const { hintedHandoff, antiEntropyInterval, timestampSource } = dynamoConfig(
    [0],
    service.settings.dynamo,
  );
  return {
    read,
    write,
    quorum,
    readRepair,
    'dynamo.hintedHandoff': hintedHandoff,
    'dynamo.antiEntropyInterval': antiEntropyInterval,
    'dynamo.timestampSource': timestampSource,
  };
}

function phoneKey(scenario: Scenario, service: string): string {
  const phone = scenario.clients.find((client) => client.service === service && client.key);
  return phone?.key ?? Object.keys(scenario.services[service]?.initial ?? {})[0] ?? '';
}

const replicaCountField = ({ replicationFactor: factor }: QuorumAnalysis): ReplicaCountField =>
  factor.where === 'anywhere' ? 'dynamo.n' : 'dynamo.perRegion';

const GLOBAL_LEVELS: readonly ConsistencyLevelName[] = [
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'ALL',
  'SERIAL',
];
const REGIONAL_LEVELS: readonly ConsistencyLevelName[] = [
  'LOCAL_ONE',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'LOCAL_SERIAL',
];
const REPLICAS_NEEDED: Partial<Record<ConsistencyLevelName | number, number>> = {
  TWO: 2,
  THREE: 3,
};

/**
 * Returns the consistency levels to offer: the levels that these replicas and regions allow, plus
 * any level that is already selected.
 */
function levelsFor(
  { replicas }: QuorumAnalysis,
  selected: readonly (ConsistencyLevelName | number)[],
): ConsistencyLevelName[] {
  const regions = new Set(replicas.map(({ region }) => region)).size;
  return [...GLOBAL_LEVELS, ...REGIONAL_LEVELS].filter((level) => {
    if (selected.includes(level)) return true;
    if (REGIONAL_LEVELS.includes(level)) return regions > 1;
    return replicas.length >= (REPLICAS_NEEDED[level] ?? 1);
  });
}

function clientTimeoutsOf(
  scenario: Scenario,
  service: string,
  userSetPaths: ReadonlySet<string>,
): ClientTimeouts {
  const phones = scenario.clients.filter(
    (client) => client.service === service && client.key !== undefined && !client.workload,
  );
  const same = <T>(values: readonly T[]): T | null =>
    new Set(values).size === 1 ? values[0]! : null;
  return {
    clientIds: phones.map(({ id }) => id),
    deadline: same(phones.map(({ deadline }) => deadline)),
    retries: same(phones.map(({ retries }) => retries ?? 0)),
    isSetByUser: phones.some(
      ({ id }) =>
        userSetPaths.has(`clients.${id}.deadline`) || userSetPaths.has(`clients.${id}.retries`),
    ),
  };
}

/**
 * Returns the setting changes that restore the defaults of the mode, the replica count and the
 * clients' timeouts.
 */
export function changesToResetTunable({
  serviceId,
  clientTimeouts,
}: TunableService): SettingChange[] {
  return [
    ...[...MODE_PRESET_FIELDS, ...REPLICA_COUNT_FIELDS].map((field) =>
      serviceFieldPath(serviceId, field),
    ),
    ...clientTimeouts.clientIds.flatMap((id) => [
      `clients.${id}.deadline`,
      `clients.${id}.retries`,
    ]),
  ].map((path) => ({ path, value: null }));
}

/** Returns the setting change that sets one of the service's quorum fields. */
export function tunableFieldChange<F extends ModePresetField>(
  { serviceId }: TunableService,
  field: F,
  value: QuorumSettings[F],
): SettingChange {
  return { path: serviceFieldPath(serviceId, field), value };
}

/**
 * Returns the setting changes needed to set the read or write level. Other settings may have to
 * change with it, because of two rules:
 * - Reads can use Paxos (SERIAL) only if writes use the same level.
 * - Paxos needs strict quorums.
 */
export function consistencyLevelChanges(
  tunable: TunableService,
  field: 'read' | 'write',
  level: QuorumSettings['read'],
): SettingChange[] {
  const { values } = tunable;
  const other = field === 'read' ? 'write' : 'read';
  const changes = [tunableFieldChange(tunable, field, level)];
  if (isSerialLevel(level)) {
    if (field === 'read' || isSerialLevel(values.read))
      changes.push(tunableFieldChange(tunable, other, level));
    if (values.quorum === 'sloppy') changes.push(tunableFieldChange(tunable, 'quorum', 'strict'));
  } else if (field === 'write' && isSerialLevel(values.read)) {
    changes.push(
      tunableFieldChange(tunable, other, values[other] === 'SERIAL' ? 'QUORUM' : 'LOCAL_QUORUM'),
    );
  }
  return changes;
}

/**
 * Returns the changes that set the replica count, and that lower any read or write level that would
 * exceed the new count.
 */
export function replicaCountChanges(
  { serviceId, values, quorumAnalysis }: TunableService,
  count: number,
): SettingChange[] {
  const { replicationFactor: factor, replicas } = quorumAnalysis;
  const all = (replicas.length / factor.count) * count;
  const tooMany = (['read', 'write'] as const).filter((field) => {
    const asked = values[field];
    return (typeof asked === 'number' ? asked : (REPLICAS_NEEDED[asked] ?? 0)) > all;
  });
  return [
    { path: serviceFieldPath(serviceId, replicaCountField(quorumAnalysis)), value: count },
    ...tooMany.map((field) => ({ path: serviceFieldPath(serviceId, field), value: all })),
  ];
}

export function clientTimeoutChanges(
  { clientTimeouts }: TunableService,
  field: 'deadline' | 'retries',
  value: number,
): SettingChange[] {
  return clientTimeouts.clientIds.map((id) => ({ path: `clients.${id}.${field}`, value }));
}
