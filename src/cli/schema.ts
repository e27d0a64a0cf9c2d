import { toJsonSchema } from '@valibot/to-json-schema';
import { LIMITS, TIME_TEXT_PATTERN, scenarioSchema, DEFAULTED_FIELDS } from '../engine/internal.ts';
import {
  scenarioFieldDescriptions,
  schemaUrlProperty,
  latencyDescription,
  scenarioSchemaDescription,
  timeDescription,
  scenarioSchemaTitle,
  scenarioFieldTitles,
} from './text/schema.ts';
import { describeEnumValues } from './schema-values.ts';

type Node = Record<string, unknown>;
/**
 * The schema generator gives the recursive definition of a latency the name `0`. This file renames
 * that definition to `latency`.
 */
const LATENCY = { numbered: '0', named: 'latency' } as const;

/**
 * Returns the JSON Schema of scenario files, which is the content of `public/scenario.schema.json`.
 */
export function scenarioJsonSchema(): string {
  // Skip the cross-field and custom checks with `ignoreActions`. They are left out of the JSON
  // Schema, so only the engine enforces them.
  const { $schema, $defs, ...root } = toJsonSchema(scenarioSchema, {
    target: 'draft-2020-12',
    // Describe the input form of a scenario, in which a time may have a unit ("5 s"). The parsed
    // form has only microseconds.
    typeMode: 'input',
    ignoreActions: ['check', 'finite'],
  }) as Node;
  const latency = ($defs as Record<string, Node>)[LATENCY.numbered]!;
  const whole = annotated(root, '');
  const described = {
    $schema,
    title: scenarioSchemaTitle,
    description: scenarioSchemaDescription,
    ...whole,
    // Allow a `$schema` field, which code editors use to find this schema. The field is never
    // passed to the engine.
    properties: { $schema: schemaUrlProperty, ...(whole['properties'] as Node) },
    $defs: {
      [LATENCY.named]: {
        description: latencyDescription,
        anyOf: [
          { type: 'integer', minimum: 1, maximum: LIMITS.latency },
          { $ref: '#/$defs/time' },
          annotated(latency, LATENCY.named),
        ],
      },
      time: { type: 'string', pattern: TIME_TEXT_PATTERN.source, description: timeDescription },
    },
  };
  const text = JSON.stringify(described, null, 2);
  return `${text.replaceAll(`"#/$defs/${LATENCY.numbered}"`, `"#/$defs/${LATENCY.named}"`)}\n`;
}

function annotated(node: Node, path: string): Node {
  if (node['pattern'] === TIME_TEXT_PATTERN.source) return { $ref: '#/$defs/time' };
  const title = Object.hasOwn(scenarioFieldTitles, path)
    ? { title: scenarioFieldTitles[path] }
    : {};
  const { properties, items, additionalProperties, oneOf, anyOf, required } = node;
  return {
    ...title,
    ...node,
    ...(Array.isArray(required) && {
      required: required.filter((name) => !DEFAULTED_FIELDS[path]?.includes(name)),
    }),
    ...(isNode(properties) && {
      properties: Object.fromEntries(
        Object.entries(properties).map(([name, field]) => {
          const at = path === '' ? name : `${path}.${name}`;
          const description = descriptionOf(at, name) + describeEnumValues(at, field as Node);
          return [name, { ...annotated(field as Node, at), description }];
        }),
      ),
    }),
    ...(isNode(items) && { items: annotated(items, `${path}[]`) }),
    ...(isNode(additionalProperties) && {
      additionalProperties: annotated(additionalProperties, `${path}.*`),
    }),
    ...(Array.isArray(oneOf) && { oneOf: oneOf.map((variant: Node) => annotated(variant, path)) }),
    ...(Array.isArray(anyOf) && { anyOf: anyOf.map((variant: Node) => annotated(variant, path)) }),
  };
}

function descriptionOf(path: string, name: string): string {
  const description = scenarioFieldDescriptions[path] ?? scenarioFieldDescriptions[name];
  if (description === undefined) throw new Error(`no words for ${path}`);
  return description;
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
