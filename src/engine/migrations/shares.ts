/**
 * Migrates keys of the `shares` data type (a total that is split among the replicas) from
 * last-write-wins to CRDT merging. Since engine revision 5, such keys may not use last-write-wins.
 */
import { builtIn } from '../run/built-in.ts';
import { STRATEGY_SETTING_PATH } from '../scenario/strategy-path.ts';
import { isRecordObject, asRecordObject } from '../validation/spelling.ts';
import type { UnknownFields } from '../validation/spelling.ts';

const SHARES_MERGE_SINCE = 5;

type Fields = UnknownFields;
/**
 * The `kind` (data type) and `join` (conflict resolution) of each group of keys, keyed by the
 * group's settings path.
 */
type Groups = ReadonlyMap<string, Fields>;

/** Migrates a run from before revision 5. Returns the same object if nothing changes. */
export function migrateSharesInRun<Written>(written: Written): Written {
  const { engineRevision, scenario: given, settings } = asRecordObject(written);
  if (typeof engineRevision !== 'number' || engineRevision >= SHARES_MERGE_SINCE) return written;
  if (!Array.isArray(settings)) return written;
  const old = asRecordObject(typeof given === 'string' ? builtIn(given) : given);
  const scenario = migrateSharesInScenario(old);
  const chosen = settings
    .map(asRecordObject)
    .findLast(({ path }) => path === STRATEGY_SETTING_PATH)?.['value'];
  const before = (of: Fields): Groups =>
    applySettings(groupsOf(of), asRecordObject(of['strategies'])[String(chosen)]);
  const all = withJoins(settings, before(old), before(scenario));
  if (scenario === old && all === settings) return written;
  return { ...written, scenario: scenario === old ? given : scenario, settings: all };
}

/**
 * Migrates the runs of a lesson and of its steps. A lesson has no engine revision, so every run is
 * treated as old. A step's run inherits the lesson's scenario.
 */
export function migrateSharesInLesson<Written>(written: Written): Written {
  const { run, steps } = asRecordObject(written);
  if (!Array.isArray(steps)) return written;
  const migrate = (part: unknown): unknown => {
    const own = asRecordObject(part)['run'];
    if (!isRecordObject(own)) return part;
    const old = {
      scenario: asRecordObject(run)['scenario'],
      settings: [],
      ...own,
      engineRevision: 1,
    };
    const { scenario, settings } = migrateSharesInRun(old);
    const changes = {
      ...('scenario' in own && scenario !== old.scenario && { scenario }),
      ...(settings !== old.settings && { settings }),
    };
    return Object.keys(changes).length > 0
      ? { ...asRecordObject(part), run: { ...own, ...changes } }
      : part;
  };
  return { ...(migrate(written) as Written), steps: steps.map(migrate) };
}

/**
 * Migrates a scenario. Scenarios do not record an engine revision, so this runs on all of them.
 * That is safe, because it never changes a scenario that is valid today.
 */
export function migrateSharesInScenario<Written>(written: Written): Written {
  const old = asRecordObject(written);
  const services = mapValues(old['services'], (service) => {
    const { keys } = asRecordObject(service);
    const merged = mapValues(keys, (group) =>
      isUnmerged(asRecordObject(group)) ? { ...asRecordObject(group), join: 'merge' } : group,
    );
    return merged === keys ? service : { ...asRecordObject(service), keys: merged };
  });
  const was = groupsOf(old);
  const is = groupsOf({ services });
  const strategies = mapValues(old['strategies'], (settings) => withJoins(settings, was, is));
  if (services === old['services'] && strategies === old['strategies']) return written;
  return { ...written, services, ...(strategies !== undefined && { strategies }) };
}

/** Maps an object's values. Returns the same object if none changes. */
function mapValues(fields: unknown, change: (value: unknown) => unknown): unknown {
  if (!isRecordObject(fields)) return fields;
  const entries = Object.entries(fields).map(([name, value]) => [name, change(value)] as const);
  const isSame = entries.every(([name, value]) => value === fields[name]);
  return isSame ? fields : Object.fromEntries(entries);
}

const joinOf = ({ join = 'last-writer' }: Fields): unknown => join;
const isUnmerged = (group: Fields): boolean =>
  group['kind'] === 'shares' && joinOf(group) === 'last-writer';

/**
 * Appends overrides to a run's `settings`, so that each group of keys keeps the conflict resolution
 * (`join`) that it had before the migration. The exception is `shares` keys that used
 * last-write-wins, which get `merge`. `was` and `is` describe the scenario's keys before and after
 * the migration.
 */
function withJoins(settings: unknown, was: Groups, is: Groups): unknown {
  if (!Array.isArray(settings)) return settings;
  const now = applySettings(is, settings);
  const joins = [...applySettings(was, settings)].flatMap(([path, group]) => {
    const value = isUnmerged(group) ? 'merge' : joinOf(group);
    return value === joinOf(now.get(path) ?? {}) ? [] : [{ path: `${path}.join`, value }];
  });
  return joins.length === 0 ? settings : [...(settings as unknown[]), ...joins];
}

const groupsOf = ({ services }: Fields): Groups =>
  new Map(
    Object.entries(asRecordObject(services)).flatMap(([id, service]) =>
      Object.entries(asRecordObject(asRecordObject(service)['keys'])).map(
        ([name, group]) => [`services.${id}.keys.${name}`, asRecordObject(group)] as const,
      ),
    ),
  );

function applySettings(groups: Groups, settings: unknown): Groups {
  const result = new Map(groups);
  for (const { path, value } of Array.isArray(settings) ? settings.map(asRecordObject) : []) {
    if (typeof path !== 'string') continue;
    const [, group, field] = /^(services\.[^.]+\.keys\.[^.]+)\.(kind|join)$/.exec(path) ?? [];
    if (group && field) result.set(group, { ...result.get(group), [field]: value });
  }
  return result;
}
