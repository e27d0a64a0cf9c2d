/** Normalizes the spelling of hand-typed scenarios and runs, since validators accept only the canonical form. */
import * as v from 'valibot';
import { DATA_KINDS } from '../datatypes/index.ts';
import type { DataKind } from '../datatypes/record.ts';
import { migrateScenario } from '../migrations/index.ts';
import { LIMITS } from '../validation/limits.ts';
import {
  isRecordObject,
  hasTooManyItems,
  mapFields,
  createLenientMatcher,
  normalizeSpelling,
  normalizeSpellingAtPath,
  asRecordObject,
} from '../validation/spelling.ts';
import type { UnknownFields } from '../validation/spelling.ts';
import { ALL_MODES } from '../protocol/modes.ts';
import { builtIn, builtInScenarios } from './built-in.ts';
import { withScenarioDefaults } from '../scenario/defaults.ts';
import {
  UPSTREAM_DEFAULTS_SETTING_PATH,
  HEDGED_REQUESTS_SETTING_PATH,
} from '../scenario/presets.ts';
import { CONFLICTS_SETTING_PATH, CONFLICT_RULES } from '../scenario/conflict-rule.ts';
import { TRAFFIC_SETTING_PATH } from '../scenario/traffic.ts';
import { runSchema, scenarioSchema } from '../scenario/schema.ts';
import { STRATEGY_SETTING_PATH } from '../scenario/strategy-path.ts';
import { REPLICAS_SETTING_PATH } from '../scenario/layout/maps.ts';

/** Maps a field name to a function that corrects the spelling of a hand-typed id in that field. */
type References = ReadonlyMap<string, (text: string) => string | undefined>;

const idsOf = (list: unknown): string[] =>
  Array.isArray(list)
    ? list.flatMap((item) => (typeof item?.id === 'string' ? [item.id] : []))
    : [];

const namesIn = (value: unknown): string[] => Object.keys(asRecordObject(value));

function referencesOf(scenario: UnknownFields): References {
  const services = Object.values(asRecordObject(scenario['services']));
  const flows = services
    .flatMap((service) => Object.values(asRecordObject(asRecordObject(service)['keys'])))
    .map((group) => asRecordObject(asRecordObject(group)['flow']));
  const declared: readonly (readonly [fields: readonly string[], names: readonly string[]])[] = [
    [['site', 'a', 'b', 'from', 'to'], idsOf(scenario['sites'])],
    [['fibres'], idsOf(scenario['fibres'])],
    [['host', 'hosts', 'members', 'silent', 'pairs', 'between'], idsOf(scenario['hosts'])],
    [['client'], idsOf(scenario['clients'])],
    [['service'], namesIn(scenario['services'])],
    [['key', 'keys'], services.flatMap((service) => namesIn(asRecordObject(service)['initial']))],
    [['call', 'of'], flows.flatMap((flow) => namesIn(flow['calls']))],
    [
      ['start', 'onOk', 'onDeclined', 'onOverload', 'onTimeout', 'onExceeded', 'onCancel'],
      flows.flatMap((flow) => namesIn(flow['stages'])),
    ],
    [['guaranteedIn'], [...ALL_MODES, ...namesIn(scenario['strategies'])]],
  ];
  return new Map(
    declared.flatMap(([fields, names]) => {
      const match = createLenientMatcher(names);
      return fields.map((field) => [field, match]);
    }),
  );
}

/**
 * Corrects each id reference in `data` to the id's declared spelling, such as its letter case. `field` is the name of
 * the property that holds `data`.
 */
function withReferences(data: unknown, references: References, field = ''): unknown {
  if (typeof data === 'string') return references.get(field)?.(data) ?? data;
  if (typeof data !== 'object' || data === null || hasTooManyItems(data)) return data;
  if (Array.isArray(data)) return data.map((item) => withReferences(item, references, field));
  if (!isRecordObject(data) || field === 'system') return data;
  if (data['kind'] === 'act') return respelledAct(data, references);
  return mapFields(
    data,
    (name) => name,
    (value, name) => withReferences(value, references, name),
  );
}

/** Corrects the spelling of an `act` operation's name and fields, which the schema does not cover. */
function respelledAct(act: UnknownFields, references: References): UnknownFields {
  const forms = Object.values<DataKind>(DATA_KINDS).flatMap(({ acts = [] }) => acts);
  const name = createLenientMatcher(forms.map((form) => form.name))(String(act['name']));
  if (name === undefined || !isRecordObject(act['fields'])) return act;
  const known = forms.flatMap((form) => (form.name === name ? form.fields : []));
  const fields = mapFields(
    act['fields'],
    createLenientMatcher(known.map((field) => field.name)),
    (value, field) => {
      const [is, ...others] = new Set(
        known.flatMap((candidate) => (candidate.name === field ? [candidate.is] : [])),
      );
      if (is === undefined || is === 'text' || others.length > 0) return value;
      return is === 'key'
        ? withReferences(value, references, 'key')
        : normalizeSpelling(v.number(), value);
    },
  );
  return { ...act, name, fields };
}

function respelledSetting(
  setting: unknown,
  scenario: UnknownFields,
  references: References,
): unknown {
  if (!isRecordObject(setting) || typeof setting['path'] !== 'string' || !('value' in setting))
    return setting;
  const ofRun = createLenientMatcher([
    STRATEGY_SETTING_PATH,
    UPSTREAM_DEFAULTS_SETTING_PATH,
    HEDGED_REQUESTS_SETTING_PATH,
    TRAFFIC_SETTING_PATH,
    CONFLICTS_SETTING_PATH,
    REPLICAS_SETTING_PATH,
  ])(setting['path']);
  if (ofRun === REPLICAS_SETTING_PATH) return { ...setting, path: ofRun };
  if (ofRun === CONFLICTS_SETTING_PATH) {
    const value = normalizeSpelling(v.picklist(CONFLICT_RULES), setting['value']);
    return { ...setting, path: ofRun, value };
  }
  if (ofRun !== undefined) {
    const choices =
      ofRun === STRATEGY_SETTING_PATH ? v.picklist(namesIn(scenario['strategies'])) : v.boolean();
    return { ...setting, path: ofRun, value: normalizeSpelling(choices, setting['value']) };
  }
  const { path, value } = normalizeSpellingAtPath(
    scenarioSchema,
    scenario,
    setting['path'],
    setting['value'],
  );
  const field = path.split('.').findLast((name) => !/^\d+$/.test(name));
  return { ...setting, path, value: withReferences(value, references, field) };
}

const respelledSettings = (
  settings: unknown,
  scenario: UnknownFields,
  references: References,
): unknown =>
  Array.isArray(settings) && settings.length <= LIMITS.settings
    ? settings.map((setting) => respelledSetting(setting, scenario, references))
    : settings;

/**
 * Converts a hand-typed scenario to canonical spelling and fills in its defaults, without validating it. `data` must
 * not nest deeper than `LIMITS.depth`.
 */
export const respelledScenario = (data: unknown): unknown =>
  normaliseScenario(migrateScenario(data));

function normaliseScenario(data: unknown): unknown {
  const shaped = normalizeSpelling(scenarioSchema, data);
  if (!isRecordObject(shaped)) return shaped;
  // Correct the spelling of references twice: before and after filling in the defaults. The first
  // pass is needed because the defaults depend on references. The second is needed because the
  // defaults add ids that other references may name.
  const complete = withScenarioDefaults(
    withReferences(shaped, referencesOf(shaped)) as UnknownFields,
  );
  const references = referencesOf(complete);
  const scenario = withReferences(complete, references) as UnknownFields;
  if (!isRecordObject(scenario['strategies'])) return scenario;
  const strategies = mapFields(
    scenario['strategies'],
    (name) => name,
    (settings) => respelledSettings(settings, scenario, references),
  );
  return { ...scenario, strategies };
}

export function normalizeRunSpelling(data: unknown): unknown {
  if (!isRecordObject(data)) return data;
  const { scenario: written, ...rest } = data;
  const name = typeof written === 'string' ? matchBuiltInScenarioName(written) : undefined;
  const scenario = asRecordObject(name === undefined ? normaliseScenario(written) : builtIn(name));
  const references = referencesOf(scenario);
  const run = mapFields(
    normalizeSpelling(runSchema, rest) as UnknownFields,
    (field) => field,
    (value, field) =>
      field === 'settings'
        ? respelledSettings(value, scenario, references)
        : withReferences(value, references),
  );
  return { scenario: name ?? (isRecordObject(written) ? scenario : written), ...run };
}

export const matchBuiltInScenarioName = (text: string): string | undefined =>
  createLenientMatcher(builtInScenarios().map(({ name }) => name))(text);
