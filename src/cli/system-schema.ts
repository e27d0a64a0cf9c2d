/** `schema --system`: converts the validation schema of system files to JSON Schema. */
import { toJsonSchema } from '@valibot/to-json-schema';
import { TIME_TEXT_PATTERN, systemScenarioSchema, systemSchema } from '../engine/internal.ts';
import { schemaUrlProperty } from './text/schema.ts';
import { systemSchemaDescription, systemSchemaTitle } from './text/system-schema.ts';
import { scenarioJsonSchema } from './schema.ts';
import { withDescriptions } from './system-descriptions.ts';

type Schema = Parameters<typeof toJsonSchema>[0];
type Node = Record<string, unknown>;

/**
 * Sample inputs for valibot's `lazy` schemas. A `lazy` schema picks one of several schemas
 * depending on its input, so its alternatives can be listed only by trying inputs. These samples
 * trigger every alternative, so that the JSON Schema includes them all.
 */
const INPUTS = [undefined, 0, [], {}, { op: '' }, ['', 'in']];

const unique = (nodes: readonly Node[]): Node[] => [
  ...new Map(nodes.map((node) => [JSON.stringify(node), node])).values(),
];

/** Merges union alternatives that differ only in their `measure` field, which becomes an enum. */
function mergedByMeasure(options: readonly Node[]): Node[] {
  const groups = new Map<
    string,
    { firstSchema: Node; sharedFields: Node; measureNames: unknown[] }
  >();
  for (const firstSchema of options) {
    const { measure, ...sharedFields } = firstSchema['properties'] as Record<string, Node>;
    const alike = JSON.stringify([sharedFields, firstSchema['required']]);
    if (!groups.has(alike)) groups.set(alike, { firstSchema, sharedFields, measureNames: [] });
    groups.get(alike)!.measureNames.push(measure!['const']);
  }
  return [...groups.values()].map(({ firstSchema, sharedFields, measureNames }) => ({
    ...firstSchema,
    properties: { measure: { enum: measureNames }, ...sharedFields },
  }));
}

function mapped(part: unknown, replace: (part: Node) => unknown): unknown {
  if (typeof part !== 'object' || part === null || part instanceof RegExp) return part;
  if (Array.isArray(part)) return part.map((item) => mapped(item, replace));
  const fields = Object.entries(part).filter(([name]) => name !== '~standard');
  return (
    replace(part as Node) ??
    Object.fromEntries(fields.map(([name, field]) => [name, mapped(field, replace)]))
  );
}

/**
 * Returns the schema of the scenario inside a system file. It differs from a standalone scenario
 * only in that `version` is optional, since the system file supplies it. A reference to the whole
 * scenario schema would make `version` required, so each field is referenced separately.
 */
function innerScenario(): Node {
  const { properties, required } = JSON.parse(scenarioJsonSchema()) as {
    properties: Record<string, Node>;
    required: string[];
  };
  return {
    type: 'object',
    properties: Object.fromEntries(
      Object.entries(properties).map(([name, { description }]) => [
        name,
        { $ref: `scenario.schema.json#/properties/${name}`, description },
      ]),
    ),
    required: required.filter((name) => name !== 'version'),
    additionalProperties: false,
  };
}

/**
 * Returns the field that a file may omit although the validation schema requires it, because a
 * default is filled in first. This is `from` for a demo, `unit` for a reading (a named
 * measurement), and null for any other object.
 *
 * A reading that is a product or a ratio must still give its `unit`. The engine checks that rule,
 * but the JSON Schema does not.
 */
function defaultedIn(fields: object): string | null {
  if ('steps' in fields) return 'from';
  return 'measure' in fields || 'op' in fields ? 'unit' : null;
}

/**
 * Returns the JSON Schema of system files, which is the content of `public/system.schema.json`. It
 * refers to `scenario.schema.json` in the same folder.
 */
export function systemJsonSchema(): string {
  const definitions: Node = { scenario: innerScenario() };
  const names = new Map<unknown, string>();
  const reference = (to: string) => ({ kind: 'schema', type: 'any', to });
  const replace = (part: Node) => {
    if (part === (systemScenarioSchema as unknown)) return reference('#/$defs/scenario');
    if (part['type'] !== 'lazy') return undefined;
    const getter = part['getter'] as (input: unknown) => Schema;
    if (!names.has(getter)) {
      const name = `part-${names.size + 1}`;
      names.set(getter, name);
      definitions[name] = { anyOf: unique([...new Set(INPUTS.map(getter))].map(convert)) };
    }
    return reference(`#/$defs/${names.get(getter)}`);
  };
  const convert = (schema: Schema): Node => {
    const { $schema: _, ...node } = toJsonSchema(mapped(schema, replace) as Schema, {
      target: 'draft-2020-12',
      typeMode: 'input',
      ignoreActions: ['check', 'finite'],
      overrideSchema: ({ valibotSchema: source, jsonSchema: json }) => {
        if ('to' in source) return { $ref: String(source.to) };
        if (json.pattern === TIME_TEXT_PATTERN.source)
          return { $ref: 'scenario.schema.json#/$defs/time' };
        const defaulted = json.properties && defaultedIn(json.properties);
        if (defaulted && json.required)
          return { ...json, required: json.required.filter((name) => name !== defaulted) };
        const isMeasure = source.type === 'variant' && 'key' in source && source.key === 'measure';
        return isMeasure ? { oneOf: mergedByMeasure(json.oneOf as Node[]) } : undefined;
      },
    });
    return withDescriptions(node as Node);
  };
  const { properties, ...root } = convert(systemSchema);
  const described = {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: systemSchemaTitle,
    description: systemSchemaDescription,
    ...root,
    properties: { $schema: schemaUrlProperty, ...(properties as Node) },
    $defs: definitions,
  };
  return `${JSON.stringify(described)}\n`;
}
