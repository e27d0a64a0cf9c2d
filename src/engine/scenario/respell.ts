/**
 * A scenario or a run as somebody typed it, in the spelling of a clean file. Files and options pass through
 * here once; links, the editor and the validators know only the clean spelling.
 */
import * as v from 'valibot';
import { KINDS } from '../data/index.ts';
import type { Kind } from '../data/record.ts';
import { LIMITS } from '../format/limits.ts';
import {
  isFields,
  isOverlong,
  mapFields,
  matcher,
  respelled,
  respelledAt,
} from '../format/spelling.ts';
import type { Fields } from '../format/spelling.ts';
import { MODES } from '../protocol/modes.ts';
import { BUILT_IN, builtIn } from './library/index.ts';
import { AS_SHIPPED } from './presets.ts';
import { runSchema, scenarioSchema } from './schema.ts';
import { STRATEGY } from './strategies.ts';

/** By the name of a field that refers to something: finds the declared name that a text means. */
type References = ReadonlyMap<string, (text: string) => string | undefined>;

const idsOf = (list: unknown): string[] =>
  Array.isArray(list)
    ? list.flatMap((item) => (typeof item?.id === 'string' ? [item.id] : []))
    : [];
const fieldsOf = (value: unknown): Fields => (isFields(value) ? value : {});
const namesIn = (value: unknown): string[] => Object.keys(fieldsOf(value));

function referencesOf(scenario: Fields): References {
  const services = Object.values(fieldsOf(scenario['services']));
  const flows = services
    .flatMap((service) => Object.values(fieldsOf(fieldsOf(service)['keys'])))
    .map((group) => fieldsOf(fieldsOf(group)['flow']));
  const declared: readonly (readonly [fields: readonly string[], names: readonly string[]])[] = [
    [['site', 'a', 'b', 'from', 'to'], idsOf(scenario['sites'])],
    [['fibres'], idsOf(scenario['fibres'])],
    [['host', 'hosts', 'members', 'pairs', 'between'], idsOf(scenario['hosts'])],
    [['client'], idsOf(scenario['clients'])],
    [['service'], namesIn(scenario['services'])],
    [['key', 'keys'], services.flatMap((service) => namesIn(fieldsOf(service)['initial']))],
    [['call', 'of'], flows.flatMap((flow) => namesIn(flow['calls']))],
    [
      ['start', 'onOk', 'onDeclined', 'onOverload', 'onTimeout', 'onExceeded', 'onCancel'],
      flows.flatMap((flow) => namesIn(flow['stages'])),
    ],
    [['promisedIn'], [...MODES, ...namesIn(scenario['strategies'])]],
  ];
  return new Map(
    declared.flatMap(([fields, names]) => {
      const match = matcher(names);
      return fields.map((field) => [field, match]);
    }),
  );
}

/** Each reference in the spelling of its declaration. `field` is the name under which `data` stands. */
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

/** The schema lets any text or number into an act: what its fields are is up to the kinds of data. */
function respelledAct(act: Fields, references: References): Fields {
  const forms = Object.values<Kind>(KINDS).flatMap(({ acts = [] }) => acts);
  const name = matcher(forms.map((form) => form.name))(String(act['name']));
  if (name === undefined || !isFields(act['fields'])) return act;
  const known = forms.flatMap((form) => (form.name === name ? form.fields : []));
  const fields = mapFields(
    act['fields'],
    matcher(known.map((field) => field.name)),
    (value, field) => {
      const [is, ...others] = new Set(known.flatMap((one) => (one.name === field ? [one.is] : [])));
      if (is === undefined || is === 'text' || others.length > 0) return value;
      return is === 'key' ? withReferences(value, references, 'key') : respelled(v.number(), value);
    },
  );
  return { ...act, name, fields };
}

function respelledSetting(setting: unknown, scenario: Fields, references: References): unknown {
  if (!isFields(setting) || typeof setting['path'] !== 'string' || !('value' in setting))
    return setting;
  const ofRun = matcher([STRATEGY, AS_SHIPPED])(setting['path']);
  if (ofRun !== undefined) {
    const choices = ofRun === STRATEGY ? v.picklist(namesIn(scenario['strategies'])) : v.boolean();
    return { ...setting, path: ofRun, value: respelled(choices, setting['value']) };
  }
  const { path, value } = respelledAt(scenarioSchema, scenario, setting['path'], setting['value']);
  const field = path.split('.').findLast((name) => !/^\d+$/.test(name));
  return { ...setting, path, value: withReferences(value, references, field) };
}

const respelledSettings = (settings: unknown, scenario: Fields, references: References): unknown =>
  Array.isArray(settings) && settings.length <= LIMITS.settings
    ? settings.map((setting) => respelledSetting(setting, scenario, references))
    : settings;

/** `data` is nested no deeper than `LIMITS.depth`. The result still has to be validated. */
export function respelledScenario(data: unknown): unknown {
  const shaped = respelled(scenarioSchema, data);
  if (!isFields(shaped)) return shaped;
  const references = referencesOf(shaped);
  const scenario = withReferences(shaped, references) as Fields;
  if (!isFields(scenario['strategies'])) return scenario;
  const strategies = mapFields(
    scenario['strategies'],
    (name) => name,
    (settings) => respelledSettings(settings, scenario, references),
  );
  return { ...scenario, strategies };
}

/** The same of a run, whose scenario is its own or the name of a built-in one. */
export function respelledRun(data: unknown): unknown {
  if (!isFields(data)) return data;
  const { scenario: written, ...rest } = data;
  const name = typeof written === 'string' ? builtInName(written) : undefined;
  const scenario = fieldsOf(name === undefined ? respelledScenario(written) : builtIn(name));
  const references = referencesOf(scenario);
  const run = mapFields(
    respelled(runSchema, rest) as Fields,
    (field) => field,
    (value, field) =>
      field === 'settings'
        ? respelledSettings(value, scenario, references)
        : withReferences(value, references),
  );
  return { scenario: name ?? (isFields(written) ? scenario : written), ...run };
}

/** The name of the built-in scenario that a text means, if any. */
export const builtInName = (text: string): string | undefined =>
  matcher(BUILT_IN.map(({ name }) => name))(text);
