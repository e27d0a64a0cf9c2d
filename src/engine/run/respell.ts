/** Normalizes the spelling of hand-typed scenarios and runs, since validators accept only the canonical form. */
import * as v from 'valibot';
import { KINDS } from '../datatypes/index.ts';
import type { Kind } from '../datatypes/record.ts';
import { migratedScenario } from '../migrations/index.ts';
import { LIMITS } from '../validation/limits.ts';
import {
  isFields,
  isOverlong,
  mapFields,
  matcher,
  respelled,
  respelledAt,
  fieldsIn,
} from '../validation/spelling.ts';
import type { UnknownFields } from '../validation/spelling.ts';
import { SERVICE_MODES } from '../protocol/modes.ts';
import { builtIn, builtInScenarios } from './built-in.ts';
import { withDefaults } from '../scenario/defaults.ts';
import { AS_SHIPPED, HEDGED_REQUESTS } from '../scenario/presets.ts';
import { TRAFFIC } from '../scenario/traffic.ts';
import { runSchema, scenarioSchema } from '../scenario/schema.ts';
import { STRATEGY } from '../scenario/strategy-path.ts';
import { REPLICAS } from '../scenario/layout/maps.ts';

/** Maps a field name to a function that corrects the spelling of a hand-typed id in that field. */
type References = ReadonlyMap<string, (text: string) => string | undefined>;

const idsOf = (list: unknown): string[] =>
  Array.isArray(list)
    ? list.flatMap((item) => (typeof item?.id === 'string' ? [item.id] : []))
    : [];

const namesIn = (value: unknown): string[] => Object.keys(fieldsIn(value));

function referencesOf(scenario: UnknownFields): References {
  const services = Object.values(fieldsIn(scenario['services']));
  const flows = services
    .flatMap((service) => Object.values(fieldsIn(fieldsIn(service)['keys'])))
    .map((group) => fieldsIn(fieldsIn(group)['flow']));
  const declared: readonly (readonly [fields: readonly string[], names: readonly string[]])[] = [
    [['site', 'a', 'b', 'from', 'to'], idsOf(scenario['sites'])],
    [['fibres'], idsOf(scenario['fibres'])],
    [['host', 'hosts', 'members', 'silent', 'pairs', 'between'], idsOf(scenario['hosts'])],
    [['client'], idsOf(scenario['clients'])],
    [['service'], namesIn(scenario['services'])],
    [['key', 'keys'], services.flatMap((service) => namesIn(fieldsIn(service)['initial']))],
    [['call', 'of'], flows.flatMap((flow) => namesIn(flow['calls']))],
    [
      ['start', 'onOk', 'onDeclined', 'onOverload', 'onTimeout', 'onExceeded', 'onCancel'],
      flows.flatMap((flow) => namesIn(flow['stages'])),
    ],
    [['guaranteedIn'], [...SERVICE_MODES, ...namesIn(scenario['strategies'])]],
  ];
  return new Map(
    declared.flatMap(([fields, names]) => {
      const match = matcher(names);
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
  if (typeof data !== 'object' || data === null || isOverlong(data)) return data;
  if (Array.isArray(data)) return data.map((item) => withReferences(item, references, field));
  if (!isFields(data) || field === 'system') return data;
  if (data['kind'] === 'act') return respelledAct(data, references);
  return mapFields(
    data,
    (name) => name,
    (value, name) => withReferences(value, references, name),
  );
}

/** Corrects the spelling of an `act` operation's name and fields, which the schema does not cover. */
function respelledAct(act: UnknownFields, references: References): UnknownFields {
  const forms = Object.values<Kind>(KINDS).flatMap(({ acts = [] }) => acts);
  const name = matcher(forms.map((form) => form.name))(String(act['name']));
  if (name === undefined || !isFields(act['fields'])) return act;
  const known = forms.flatMap((form) => (form.name === name ? form.fields : []));
  const fields = mapFields(
    act['fields'],
    matcher(known.map((field) => field.name)),
    (value, field) => {
      const [is, ...others] = new Set(
        known.flatMap((candidate) => (candidate.name === field ? [candidate.is] : [])),
      );
      if (is === undefined || is === 'text' || others.length > 0) return value;
      return is === 'key' ? withReferences(value, references, 'key') : respelled(v.number(), value);
    },
  );
  return { ...act, name, fields };
}

function respelledSetting(
  setting: unknown,
  scenario: UnknownFields,
  references: References,
): unknown {
  if (!isFields(setting) || typeof setting['path'] !== 'string' || !('value' in setting))
    return setting;
  const ofRun = matcher([STRATEGY, AS_SHIPPED, HEDGED_REQUESTS, TRAFFIC, REPLICAS])(
    setting['path'],
  );
  if (ofRun === REPLICAS) return { ...setting, path: ofRun };
  if (ofRun !== undefined) {
    const choices = ofRun === STRATEGY ? v.picklist(namesIn(scenario['strategies'])) : v.boolean();
    return { ...setting, path: ofRun, value: respelled(choices, setting['value']) };
  }
  const { path, value } = respelledAt(scenarioSchema, scenario, setting['path'], setting['value']);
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
  normaliseScenario(migratedScenario(data));

function normaliseScenario(data: unknown): unknown {
  const shaped = respelled(scenarioSchema, data);
  if (!isFields(shaped)) return shaped;
  // Correct the references both before and after filling in the defaults. The defaults depend on
  // references, and they add ids that other references may name.
  const complete = withDefaults(withReferences(shaped, referencesOf(shaped)) as UnknownFields);
  const references = referencesOf(complete);
  const scenario = withReferences(complete, references) as UnknownFields;
  if (!isFields(scenario['strategies'])) return scenario;
  const strategies = mapFields(
    scenario['strategies'],
    (name) => name,
    (settings) => respelledSettings(settings, scenario, references),
  );
  return { ...scenario, strategies };
}

export function respelledRun(data: unknown): unknown {
  if (!isFields(data)) return data;
  const { scenario: written, ...rest } = data;
  const name = typeof written === 'string' ? builtInName(written) : undefined;
  const scenario = fieldsIn(name === undefined ? normaliseScenario(written) : builtIn(name));
  const references = referencesOf(scenario);
  const run = mapFields(
    respelled(runSchema, rest) as UnknownFields,
    (field) => field,
    (value, field) =>
      field === 'settings'
        ? respelledSettings(value, scenario, references)
        : withReferences(value, references),
  );
  return { scenario: name ?? (isFields(written) ? scenario : written), ...run };
}

export const builtInName = (text: string): string | undefined =>
  matcher(builtInScenarios().map(({ name }) => name))(text);
