/** `schema --system`: the format of system files as JSON Schema, made from the schema that judges them. */
import { toJsonSchema } from '@valibot/to-json-schema';
import { TIME_TEXT } from '../engine/index.ts';
import { ownScenario, systemSchema } from '../engine/internal.ts';
import type { SystemRecord } from '../engine/internal.ts';
import { systemDescriptions, systemMeans, systemTitle } from '../words/cli/schema.ts';

type Schema = Parameters<typeof toJsonSchema>[0];
type Node = Record<string, unknown>;

/** A lazy schema chooses by its input, and the converter would see one choice only. These reach them all. */
const INPUTS = [undefined, 0, [], {}, { op: '' }, ['', 'in']];

const unique = (nodes: readonly Node[]): Node[] => [
  ...new Map(nodes.map((node) => [JSON.stringify(node), node])).values(),
];

/** Measures that take the same fields become one option. */
function mergedByMeasure(options: readonly Node[]): Node[] {
  const groups = new Map<string, { option: Node; fields: Node; names: unknown[] }>();
  for (const option of options) {
    const { measure, ...fields } = option['properties'] as Record<string, Node>;
    const alike = JSON.stringify(fields);
    if (!groups.has(alike)) groups.set(alike, { option, fields, names: [] });
    groups.get(alike)!.names.push(measure!['const']);
  }
  return [...groups.values()].map(({ option, fields, names }) => ({
    ...option,
    properties: { measure: { enum: names }, ...fields },
  }));
}

/** The text of `public/system.schema.json`, which refers to the scenario's schema beside it. */
export function systemJsonSchema(): string {
  const definitions: Node = {};
  const names = new Map<unknown, string>();
  const defined = (identity: unknown, make: () => Node): Node => {
    if (!names.has(identity)) {
      const name = `part-${names.size + 1}`;
      names.set(identity, name);
      definitions[name] = make();
    }
    return { $ref: `#/$defs/${names.get(identity)}` };
  };
  const convert = (schema: Schema): Node => {
    const {
      $schema: _,
      $defs: __,
      ...node
    } = toJsonSchema(schema, {
      target: 'draft-2020-12',
      typeMode: 'input',
      ignoreActions: ['check', 'finite'],
      overrideSchema: ({ valibotSchema: one, jsonSchema: json }) => {
        if (one === ownScenario) return { $ref: 'scenario.schema.json' };
        // The converter refers to definitions of its own, which hold the one choice.
        if (one.type !== 'lazy' && json.$ref) return convert(one as Schema);
        if (json.pattern === TIME_TEXT.source) return { $ref: 'scenario.schema.json#/$defs/time' };
        if (one.type === 'variant' && 'key' in one && one.key === 'measure')
          return { oneOf: mergedByMeasure(json.oneOf as Node[]) };
        if (one.type !== 'lazy') return undefined;
        const { getter } = one as unknown as { getter: (input: unknown) => Schema };
        const choices = [...new Set(INPUTS.map(getter))];
        return defined(getter, () => ({ anyOf: unique(choices.map(convert)) }));
      },
    });
    return node;
  };
  const { properties, ...root } = convert(systemSchema);
  const fields = Object.entries(properties as Record<keyof SystemRecord | 'version', Node>).map(
    ([name, field]) => [
      name,
      { ...field, description: systemDescriptions[name as keyof SystemRecord | 'version'] },
    ],
  );
  const described = {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: systemTitle,
    description: systemMeans,
    ...root,
    properties: { $schema: { type: 'string' }, ...Object.fromEntries(fields) },
    $defs: definitions,
  };
  return `${JSON.stringify(described)}\n`;
}
