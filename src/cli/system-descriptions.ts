import { scenarioFieldDescriptions } from './text/schema.ts';
import { readingFieldDescriptions, systemFieldDescriptions } from './text/system-schema.ts';
import type { SchemaNode } from './schema-node.ts';
import { describeEnumValues } from './schema-values.ts';

/**
 * Matches the paths in a system file that hold an intervention: a demo's `action` and a variant's
 * `timeline` entry. Their fields reuse the descriptions of a scenario's timeline entry.
 */
const INTERVENTION = /^.*\.(action|timeline\[\])(?=\.)/;

function descriptionOf(path: string, { properties = {} }: SchemaNode): string | undefined {
  const parts = path.split('.');
  const name = parts.at(-1)!;
  if ('measure' in properties || 'op' in properties) return readingFieldDescriptions[name];
  const own = parts
    .map((_, at) => systemFieldDescriptions[parts.slice(at).join('.')])
    .find(Boolean);
  if (own !== undefined) return own;
  if (INTERVENTION.test(path))
    return (
      scenarioFieldDescriptions[path.replace(INTERVENTION, 'timeline[]')] ??
      scenarioFieldDescriptions[name]
    );
  return parts.includes('mechanism') ? readingFieldDescriptions[name] : undefined;
}

/** Adds a description to each property in a part of the system schema. */
export function withDescriptions(node: SchemaNode, path = ''): SchemaNode {
  const { properties, items, additionalProperties, oneOf, anyOf } = node;
  const described = ([name, field]: [string, SchemaNode]) => {
    const at = `${path}.${name}`;
    const description = descriptionOf(at, node)?.concat(describeEnumValues(at, field));
    return [name, { ...withDescriptions(field, at), description }];
  };
  return {
    ...node,
    ...(properties && {
      properties: Object.fromEntries(Object.entries(properties).map(described)),
    }),
    ...(typeof items === 'object' && { items: withDescriptions(items, `${path}[]`) }),
    ...(typeof additionalProperties === 'object' && {
      additionalProperties: withDescriptions(additionalProperties, `${path}.*`),
    }),
    ...(oneOf && { oneOf: oneOf.map((variant) => withDescriptions(variant, path)) }),
    ...(anyOf && { anyOf: anyOf.map((variant) => withDescriptions(variant, path)) }),
  };
}
