/** Turns a JSON Schema into the manual's field tables. */
import type { SchemaNode } from '../schema-node.ts';
import { code, table } from './markdown.ts';
import { alternatives, valuesOf } from './values.ts';
import type { Definitions } from './values.ts';

export interface Outline {
  /** The heading of each field that gets a table of its own, by path. Other fields join the table above them. */
  readonly sections: Readonly<Record<string, string>>;
  /** A link for each field whose parts are listed elsewhere, by path. */
  readonly repeats?: Readonly<Record<string, string>>;
}

interface Field {
  readonly path: string;
  /** Its schema in each variant of its object that has it. */
  readonly nodes: readonly SchemaNode[];
  readonly owners: readonly SchemaNode[];
  /** Whether it is required, and which variants have it. */
  readonly note: string;
}

const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];
const escaped = (text: string): string => text.replaceAll('*', '\\*');
const linesOf = ({ description = '' }: SchemaNode): string[] => escaped(description).split('\n');
const meaningOf = ({ nodes }: Field): string =>
  unique(nodes.map((node) => linesOf(node)[0])).join(' ');
const isOlderName = (node: SchemaNode): boolean => String(node['$ref']).startsWith('#/properties/');

/** A required field with two names is required as one of them. */
const requires = (object: SchemaNode, name: string): boolean =>
  [object, ...((object['allOf'] ?? []) as SchemaNode[]).flatMap(({ oneOf = [] }) => oneOf)].some(
    ({ required }) => required?.includes(name),
  );

/** The first field of a variant, such as `kind`, names it. */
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
    Optional: names.filter((one) => !needing.includes(one)),
  })
    .flatMap(([need, list]) => (list.length > 0 ? `${need} for ${list.map(code).join(', ')}.` : []))
    .join(' ');
}

function fieldsIn(path: string, nodes: readonly SchemaNode[], definitions: Definitions): Field[] {
  if (nodes.length === 0) return [];
  const options = nodes.flatMap((node) => alternatives(node, definitions));
  const inner = (keyword: 'items' | 'additionalProperties') =>
    options.map((option) => option[keyword]).filter((one) => typeof one === 'object');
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

/** The lines after the first of a description each explain one value. */
const explainedValues = ({ nodes }: Field): string[] =>
  unique(nodes.flatMap((node) => linesOf(node).slice(1)));

const MAX_NAMED_FIELDS = 6;

/** Names the fields that go with one value of `kind` or `measure`, if they are few. */
function fieldsWith(value: string, { owners }: Field): string {
  const variant = owners.find((owner) => namesOf(owner).includes(value));
  if (!variant || owners.length === 1) return '';
  const names = Object.entries(variant.properties!)
    .filter(
      ([name, node]) => !isOlderName(node) && owners.some((owner) => !owner.properties![name]),
    )
    .map(([name]) => (requires(variant, name) ? code(name) : `optional ${code(name)}`));
  return names.length > MAX_NAMED_FIELDS ? '' : ` Fields: ${names.join(', ') || 'none'}.`;
}

function valueTable(name: string, field: Field): string {
  const rows = explainedValues(field).map((line) => {
    const [value = '', meaning] = line.split(/: (.*)/);
    return [code(value), meaning + fieldsWith(value, field)];
  });
  return table([name, 'Meaning'], rows);
}

export const linkTo = (heading: string, page = ''): string =>
  `[${heading}](${page}#${heading.toLowerCase().replaceAll(' ', '-')})`;

export function fieldTables(schema: SchemaNode, { sections, repeats = {} }: Outline): string {
  const definitions = (schema['$defs'] ?? {}) as Definitions;
  const below = ({ path, nodes }: Field): Field[] =>
    fieldsIn(path, nodes, definitions).flatMap((field) =>
      sections[field.path] || repeats[field.path] ? [field] : [field, ...below(field)],
    );

  function meaning(field: Field): string {
    const heading = sections[field.path];
    const repeated = repeats[field.path];
    if (heading) return `See ${linkTo(heading)}.`;
    return meaningOf(field) + (repeated ? ` See ${repeated}.` : '');
  }

  function section(parent: Field): string[] {
    const fields = below(parent);
    const prefix = fields[0]!.path.replace(/[^.]*$/, '');
    const nameOf = ({ path }: Field): string => code(path.slice(prefix.length));
    const noteOf = ({ path, note }: Field): string => {
      const owner = /(.*)\./.exec(path.slice(prefix.length))?.[1];
      return owner ? note.replace('Required.', `Required in ${code(owner)}.`) : note;
    };
    const explained = fields.filter((field) => explainedValues(field).length > 0);
    return [
      `## ${sections[parent.path]}`,
      meaningOf(parent) + (prefix && ` These fields are in ${code(prefix.slice(0, -1))}.`),
      ...explained.map((field) => valueTable(nameOf(field), field)),
      table(
        ['Field', 'Meaning', 'Values'],
        fields.map((field) => [
          nameOf(field),
          `${meaning(field)} ${noteOf(field)}`,
          explained.includes(field) ? 'Listed above' : valuesOf(field.nodes, definitions),
        ]),
      ),

      ...fields.filter(({ path }) => sections[path]).flatMap(section),
    ];
  }

  return section({ path: '', nodes: [schema], owners: [], note: '' }).join('\n\n');
}
