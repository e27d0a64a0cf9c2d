/**
 * Warnings about fields that are valid, but have no effect because of the scenario's other
 * settings.
 */
import {
  UPSTREAM_DEFAULTS_SETTING_PATH,
  SWITCHABLE_MODES,
  modePreset,
  scenarioAsSaved,
  HEDGED_REQUESTS_SETTING_PATH,
  isSerialLevel,
  ALL_MODES,
  systemOf,
  playedInterventions,
} from '../../engine/internal.ts';
import type { Run, Scenario } from '../../engine/internal.ts';
import type { ScenarioWarning } from './warnings.ts';

type Service = Scenario['services'][string];

/**
 * A rule for detecting unused fields. If `applies` is true, the `fields` have no effect. The reason
 * is either that `setting` is missing (`needs-setting`), or that `setting` overrides the fields
 * (`overridden`). `setting` is written as `name` or `name: value`.
 */
type Rule = readonly [
  applies: boolean,
  fields: readonly string[],
  kind: 'needs-setting' | 'overridden',
  setting: string,
];

const check = (
  path: string,
  group: object | undefined,
  rules: readonly Rule[],
): ScenarioWarning[] =>
  rules.flatMap(([applies, fields, kind, setting]) =>
    fields
      .filter((name) => applies && group !== undefined && Boolean(Reflect.get(group, name)))
      .map((name) => ({ kind, path: path + name, parameters: { name, setting } })),
  );

/**
 * Returns rules that flag a service's settings for protocols that it never runs. A protocol that
 * the service can switch to is not flagged.
 */
function protocolRules(id: string, service: Service, interventions: Run['interventions']): Rule[] {
  const switches = interventions.flatMap((intervention) =>
    intervention.kind === 'switch' && intervention.service === id ? intervention.mode : [],
  );
  const reachable = [service.mode, ...(service.switchable ? SWITCHABLE_MODES : []), ...switches];
  return [...new Set(ALL_MODES.map((mode) => modePreset(mode).protocol))].map((protocol) => {
    const modes = ALL_MODES.filter((mode) => modePreset(mode).protocol === protocol);
    const hasLevels = modes.some((mode) => modePreset(mode).numbers !== 'none');
    const fields = [protocol, ...(hasLevels ? ['read', 'write', 'quorum', 'readRepair'] : [])];
    return [
      !modes.some((mode) => reachable.includes(mode)),
      fields,
      'needs-setting',
      `mode: ${modes.join(' / ')}`,
    ];
  });
}

function inService(
  id: string,
  service: Service,
  interventions: Run['interventions'],
): ScenarioWarning[] {
  const { raft = {}, dynamo = {}, tendermint = {}, read, write } = service;
  const path = `services.${id}.`;
  const changesVoters =
    service.policy !== undefined ||
    interventions.some((intervention) => 'service' in intervention && intervention.service === id);
  return [
    ...check(path, service, protocolRules(id, service, interventions)),
    ...check(`${path}raft.`, raft, [
      [raft.reads !== 'lease', ['driftBound'], 'needs-setting', 'reads: lease'],
      [raft.checkQuorum === false, ['stickyLeader'], 'overridden', 'checkQuorum: false'],
      [!raft.maxAge && !raft.session, ['whenStale'], 'needs-setting', 'maxAge / session'],
      [!raft.members && !changesVoters, ['shipEvery'], 'needs-setting', 'members'],
    ]),
    ...check(`${path}dynamo.`, dynamo, [
      [
        dynamo.hintedHandoff === false,
        ['hintInterval', 'handOffAt', 'hintWindow'],
        'overridden',
        'hintedHandoff: false',
      ],
      [
        dynamo.commitLog !== 'periodic',
        ['commitLogInterval'],
        'needs-setting',
        'commitLog: periodic',
      ],
      [
        dynamo.commitLog === 'periodic' && Boolean(dynamo.reportsStaleness || dynamo.maxAge),
        ['commitLog'],
        'overridden',
        'reportsStaleness / maxAge',
      ],
      [
        !isSerialLevel(write),
        ['contentionBackoff', 'contentionTimeout', 'partialAccept'],
        'needs-setting',
        'write: SERIAL / LOCAL_SERIAL',
      ],
      [
        isSerialLevel(read) && isSerialLevel(write),
        ['hedgeAfter'],
        'overridden',
        `write: ${write}`,
      ],
      [
        isSerialLevel(write),
        ['timestampSource', 'rawTimestamps', 'writeFanout'],
        'overridden',
        `write: ${write}`,
      ],
      [
        isSerialLevel(read),
        ['readTimeout', 'readFanout', 'speculativeRetry'],
        'overridden',
        `read: ${read}`,
      ],
    ]),
    ...check(`${path}tendermint.`, tendermint, [
      [!tendermint.byzantine?.length, ['equivocation'], 'needs-setting', 'byzantine'],
    ]),
  ];
}

/**
 * Warns if a service uses a per-region option, such as `LOCAL_QUORUM`, while some of its sites have
 * no region. All sites without a region count as one region, so a "local" quorum could span distant
 * sites.
 */
function withoutRegions({ sites, hosts, services }: Scenario): ScenarioWarning[] {
  return Object.entries(services).flatMap(([id, service]) => {
    const used = hosts.flatMap((host) => (service.hosts.includes(host.id) ? host.site : []));
    const unnamed = sites.filter((site) => used.includes(site.id) && site.region === undefined);
    if (
      unnamed.length === 0 ||
      new Set(used).size < 2 ||
      modePreset(service.mode).numbers === 'none'
    )
      return [];
    const fields = [
      ['write', service.write],
      ['read', service.read],
      ...(service.policy?.rules ?? []).flatMap(({ read, write }, i) => [
        [`policy.rules.${i}.write`, write],
        [`policy.rules.${i}.read`, read],
      ]),
      ['dynamo.perRegion', service.dynamo?.perRegion && 'perRegion'],
    ];
    const [field, name] =
      fields.find(([, value]) => /^(LOCAL_|EACH_|perRegion)/.test(String(value))) ?? [];
    if (name === undefined) return [];
    return {
      kind: 'no-regions',
      path: `services.${id}.${field}`,
      parameters: { name, setting: 'region' },
    };
  });
}

function inHosts({ hosts, services }: Scenario): ScenarioWarning[] {
  return hosts.flatMap((host, i): ScenarioWarning[] => {
    const running = Object.values(services).filter((service) => service.hosts.includes(host.id));
    if (running.length === 0)
      return [
        {
          kind: 'unused-host',
          path: `hosts.${i}`,
          parameters: { name: host.id, setting: 'hosts' },
        },
      ];
    const isInstant = [host, ...running].every(({ serviceMicros }) => !serviceMicros);
    return check(`hosts.${i}.`, host, [
      [isInstant, ['queue', 'queueCounts'], 'needs-setting', 'serviceMicros'],
    ]);
  });
}

function inClients({ clients, services, duration }: Scenario): ScenarioWarning[] {
  return clients.flatMap((client, i) => {
    const { workload, retries, service } = client;
    const path = `clients.${i}.`;
    const warnings = [
      ...check(path, client, [
        [!retries, ['retryAfter'], 'needs-setting', 'retries'],
        [
          services[service]!.raft?.reads !== 'local',
          ['linearizableReads'],
          'needs-setting',
          'reads: local',
        ],
      ]),
      ...check(`${path}workload.`, workload, [
        [!workload?.blind, ['removeShare'], 'needs-setting', 'blind: true'],
        [workload?.blind === true, ['change'], 'overridden', 'blind: true'],
        [workload?.readShare === 1, ['blind', 'payees'], 'overridden', 'readShare: 1'],
      ]),
    ];
    if (workload && workload.start >= duration)
      warnings.push({
        kind: 'starts-late',
        path: `${path}workload.start`,
        parameters: { given: workload.start, setting: 'start / duration' },
      });
    return warnings;
  });
}

/**
 * Returns the names of the fields that can be changed by a strategy, or by a system's sliders,
 * variants and demos.
 */
export function adjustableFields(data: unknown, found = new Set<string>()): ReadonlySet<string> {
  if (typeof data !== 'object' || data === null) return found;
  if ('path' in data && typeof data.path === 'string') found.add(data.path.split('.').at(-1)!);
  if ('kind' in data && data.kind === 'switch') found.add('mode');
  for (const part of Object.values(data)) adjustableFields(part, found);
  return found;
}

/**
 * Returns warnings about the fields that have no effect in this run because another setting
 * disables them. There is no warning if a strategy, slider, variant or demo can change that other
 * setting.
 */
export function unusedFieldWarnings(run: Run): readonly ScenarioWarning[] {
  // Leave out the settings `asShipped` (a real database's defaults) and `hedgedRequests`. Each of
  // them expands into many other settings, and the warnings should name only settings that the user
  // wrote.
  const written = scenarioAsSaved({
    ...run,
    settings: run.settings.filter(
      ({ path }) =>
        path !== UPSTREAM_DEFAULTS_SETTING_PATH && path !== HEDGED_REQUESTS_SETTING_PATH,
    ),
  });
  if (!written.ok) return [];
  const scenario = written.value;
  const interventions = playedInterventions(scenario, run);
  const regions = new Set(scenario.sites.map(({ region }) => region));
  const warnings = [
    ...check('', scenario, [[regions.size === 1, ['crossRegionDelay'], 'needs-setting', 'region']]),
    ...withoutRegions(scenario),
    ...inHosts(scenario),
    ...Object.entries(scenario.services).flatMap(([id, service]) =>
      inService(id, service, interventions),
    ),
    ...inClients(scenario),
  ];
  if (warnings.length === 0) return [];
  const adjustable = adjustableFields([scenario.strategies, systemOf(run.scenario)?.record]);
  const dependsOn = ({ parameters }: ScenarioWarning): string[] =>
    String(parameters['setting']).split(':')[0]!.split(' / ');
  return warnings.filter((warning) => !dependsOn(warning).some((name) => adjustable.has(name)));
}
