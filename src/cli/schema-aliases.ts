import type { Aliases } from '../formats/scenario/aliases.ts';

export interface SchemaNode {
  readonly properties?: Readonly<Record<string, SchemaNode>>;
  readonly description?: string;
  readonly required?: readonly string[];
  readonly items?: SchemaNode | boolean;
  readonly additionalProperties?: SchemaNode | boolean;
  readonly oneOf?: readonly SchemaNode[];
  readonly anyOf?: readonly SchemaNode[];
  readonly [keyword: string]: unknown;
}

/** Puts each field of a JSON Schema under its plain name, followed by its released name. `pointer` locates `node`. */
export function withAliases(node: SchemaNode, aliases: Aliases, pointer = '#'): SchemaNode {
  const result = { ...node, ...aliasedFields(node, aliases, pointer) };
  for (const keyword of ['oneOf', 'anyOf'] as const) {
    const options = node[keyword];
    if (options)
      result[keyword] = options.map((option, index) =>
        withAliases(option, aliases, `${pointer}/${keyword}/${index}`),
      );
  }
  for (const keyword of ['items', 'additionalProperties'] as const) {
    const item = node[keyword];
    if (aliases.itemAliases && typeof item === 'object')
      result[keyword] = withAliases(item, aliases.itemAliases, `${pointer}/${keyword}`);
  }
  return result;
}

const having = (...names: string[]): SchemaNode => ({
  properties: Object.fromEntries(names.map((name) => [name, {}])),
  required: names,
});

function aliasedFields(node: SchemaNode, { fields }: Aliases, pointer: string): SchemaNode {
  if (!node.properties || !fields) return {};
  const properties: Record<string, SchemaNode> = {};
  const allOf: SchemaNode[] = [];
  for (const [name, field] of Object.entries(node.properties)) {
    const plain = fields[name]?.alias ?? name;
    const $ref = `${pointer}/properties/${plain}`;
    properties[plain] = withAliases(field, fields[name] ?? {}, $ref);
    if (plain === name) continue;
    properties[name] = { $ref, description: `An older name of ${plain}. ${field.description}` };
    allOf.push(
      node.required?.includes(name)
        ? { oneOf: [having(plain), having(name)] }
        : { not: having(plain, name) },
    );
  }
  const required = node.required?.filter((name) => fields[name]?.alias === undefined);
  return { properties, ...(required && { required }), ...(allOf.length > 0 && { allOf }) };
}
