/**
 * Converts a JSON Schema into the Markdown tables of fields in the manual.
 *
 * Fields are identified by a dotted path, in which `[]` stands for a list item and `*` for a map
 * entry, as in `clients[].workload`. An object in the schema may be a union of several variants.
 * The variants' fields are merged into one table, with a note on which variants have each field.
 */
import type { SchemaNode } from '../schema-node.ts';
import { inlineCode, markdownTable } from './markdown.ts';
import { schemaAlternatives, describeAllowedValues } from './values.ts';
import type { SchemaDefinitions } from './values.ts';

export interface FieldTableOutline {
  /**
   * The fields that get their own table. Each key is a field's path, and its value is the table's
   * heading. Every other field is listed in the table of its nearest ancestor that has a table.
   */
  readonly sections: Readonly<Record<string, string>>;
  /**
   * The fields whose subfields are documented elsewhere. Each key is a field's path, and its value
   * is a Markdown link to that documentation.
   */
  readonly repeats?: Readonly<Record<string, string>>;
}

interface Field {
  readonly path: string;
  /** The field's schema in each variant of the parent object that has this field. */
  readonly nodes: readonly SchemaNode[];
  /** The variants of the parent object that have this field. */
  readonly owners: readonly SchemaNode[];
  /** A sentence that says whether the field is required, and in which variants. */
  readonly note: string;
}

const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];
const escaped = (text: string): string => text.replaceAll('*', '\\*');
const linesOf = ({ description = '' }: SchemaNode): string[] => escaped(description).split('\n');
const meaningOf = ({ nodes }: Field): string =>
  unique(nodes.map((node) => linesOf(node)[0])).join(' ');
const isOlderName = (node: SchemaNode): boolean => String(node['$ref']).startsWith('#/properties/');

/**
 * Returns true if `object` requires the field `name`. For a field that was renamed, the schema may
 * demand "either the old name or the new name". Such a field also counts as required.
 */
const requires = (object: SchemaNode, name: string): boolean =>
  [object, ...((object['allOf'] ?? []) as SchemaNode[]).flatMap(({ oneOf = [] }) => oneOf)].some(
    ({ required }) => required?.includes(name),
  );

/**
 * Returns the names that identify a union variant. They are the allowed values of the variant's
 * first field, which is a discriminator such as `kind`.
 */
function namesOf({ properties = {} }: SchemaNode): unknown[] {
  const first = Object.values(properties)[0]!;
  return (first['enum'] as unknown[] | undefined) ?? [first['const']];
}

const MAX_NAMED_VARIANTS = 16;

function noteOn(name: string, owners: SchemaNode[], variants: SchemaNode[]): string {
  const isRequired = owners.every((owner) => requires(owner, name));
  if (owners.length === variants.length) return isRequired ? 'Required.' : '';
  const names = owners.flatMap(namesOf);
  if (names.length > MAX_NAMED_VARIANTS || Object.keys(owners[0]!.properties!)[0] === name)
    return '';
  const needing = owners.filter((owner) => requires(owner, name)).flatMap(namesOf);
  return Object.entries({
    Required: needing,
    Optional: names.filter((variantName) => !needing.includes(variantName)),
  })
    .flatMap(([need, list]) =>
      list.length > 0 ? `${need} for ${list.map(inlineCode).join(', ')}.` : [],
    )
    .join(' ');
}

function fieldsIn(
  path: string,
  nodes: readonly SchemaNode[],
  definitions: SchemaDefinitions,
): Field[] {
  if (nodes.length === 0) return [];
  const options = nodes.flatMap((node) => schemaAlternatives(node, definitions));
  const inner = (keyword: 'items' | 'additionalProperties') =>
    options.map((option) => option[keyword]).filter((child) => typeof child === 'object');
  const variants = options.filter((option) => option.properties);
  const own = unique(variants.flatMap((variant) => Object.keys(variant.properties!))).map(
    (name) => {
      const owners = variants.filter((variant) => name in variant.properties!);
      return {
        path: path ? `${path}.${name}` : name,
        nodes: owners.map((owner) => owner.properties![name]!),
        owners,
        note: noteOn(name, owners, variants),
      };
    },
  );
  return [
    ...own.filter((field) => !field.nodes.some(isOlderName)),
    ...fieldsIn(`${path}[]`, inner('items'), definitions),
    ...fieldsIn(`${path}.*`, inner('additionalProperties'), definitions),
  ];
}

/**
 * Returns the lines that explain a field's allowed values, one line per value. They follow the
 * first line of the field's description.
 */
const explainedValues = ({ nodes }: Field): string[] =>
  unique(nodes.flatMap((node) => linesOf(node).slice(1)));

const MAX_NAMED_FIELDS = 6;

/**
 * Returns a sentence such as "Fields: `at`, `host`." for the union variant whose discriminator
 * (such as `kind`) equals `value`. Fields that all variants share are left out. Returns an empty
 * string if there are too many fields to list.
 */
function fieldsWith(value: string, { owners }: Field): string {
  const variant = owners.find((owner) => namesOf(owner).includes(value));
  if (!variant || owners.length === 1) return '';
  const names = Object.entries(variant.properties!)
    .filter(
      ([name, node]) => !isOlderName(node) && owners.some((owner) => !owner.properties![name]),
    )
    .map(([name]) => (requires(variant, name) ? inlineCode(name) : `optional ${inlineCode(name)}`));
  return names.length > MAX_NAMED_FIELDS ? '' : ` Fields: ${names.join(', ') || 'none'}.`;
}

function valueTable(name: string, field: Field): string {
  const rows = explainedValues(field).map((line) => {
    const [value = '', meaning] = line.split(/: (.*)/);
    return [inlineCode(value), meaning + fieldsWith(value, field)];
  });
  return markdownTable([name, 'Meaning'], rows);
}

export const headingLink = (heading: string, page = ''): string =>
  `[${heading}](${page}#${heading.toLowerCase().replaceAll(' ', '-')})`;

export function fieldTablesMarkdown(
  schema: SchemaNode,
  { sections, repeats = {} }: FieldTableOutline,
): string {
  const definitions = (schema['$defs'] ?? {}) as SchemaDefinitions;
  const below = ({ path, nodes }: Field): Field[] =>
    fieldsIn(path, nodes, definitions).flatMap((field) =>
      sections[field.path] || repeats[field.path] ? [field] : [field, ...below(field)],
    );

  function meaning(field: Field): string {
    const heading = sections[field.path];
    const repeated = repeats[field.path];
    if (heading) return `See ${headingLink(heading)}.`;
    return meaningOf(field) + (repeated ? ` See ${repeated}.` : '');
  }

  function section(parent: Field): string[] {
    const fields = below(parent);
    const prefix = fields[0]!.path.replace(/[^.]*$/, '');
    const nameOf = ({ path }: Field): string => inlineCode(path.slice(prefix.length));
    const noteOf = ({ path, note }: Field): string => {
      const owner = /(.*)\./.exec(path.slice(prefix.length))?.[1];
      return owner ? note.replace('Required.', `Required in ${inlineCode(owner)}.`) : note;
    };
    const explained = fields.filter((field) => explainedValues(field).length > 0);
    return [
      `## ${sections[parent.path]}`,
      meaningOf(parent) + (prefix && ` These fields are in ${inlineCode(prefix.slice(0, -1))}.`),
      ...explained.map((field) => valueTable(nameOf(field), field)),
      markdownTable(
        ['Field', 'Meaning', 'Values'],
        fields.map((field) => [
          nameOf(field),
          `${meaning(field)} ${noteOf(field)}`,
          explained.includes(field)
            ? 'Listed above'
            : describeAllowedValues(field.nodes, definitions),
        ]),
      ),

      ...fields.filter(({ path }) => sections[path]).flatMap(section),
    ];
  }

  return section({ path: '', nodes: [schema], owners: [], note: '' }).join('\n\n');
}
