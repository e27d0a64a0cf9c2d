/** Describes in a few words which values a JSON Schema allows, for the manual's tables. */
import type { SchemaNode } from '../schema-node.ts';
import { inlineCode } from './markdown.ts';

export type SchemaDefinitions = Readonly<Record<string, SchemaNode>>;

/**
 * Returns a schema's alternatives, by flattening unions and resolving references. References to
 * times and latencies are left unresolved, because the manual explains those types in one place.
 */
export function schemaAlternatives(node: SchemaNode, definitions: SchemaDefinitions): SchemaNode[] {
  const name = /^#\/\$defs\/(?!time|latency)(.*)/.exec(String(node['$ref']))?.[1];
  const options = name ? [definitions[name]!] : (node.oneOf ?? node.anyOf);
  return options?.flatMap((option) => schemaAlternatives(option, definitions)) ?? [node];
}

/**
 * The manual mentions a string's maximum length only if it is above this value. Lower maximums
 * apply only to ids and paths, which in practice are far shorter.
 */
const SHORT_TEXT = 200;

const UNITS = [
  ['h', 3600e6],
  ['min', 60e6],
  ['s', 1e6],
  ['ms', 1e3],
] as const;

const number = (value: number): string => value.toLocaleString('en', { maximumFractionDigits: 9 });

function time(micros: number): string {
  const [unit, size] = UNITS.find(([, unitSize]) => micros % unitSize === 0) ?? ['µs', 1];
  return micros === 0 ? '0' : `${number(micros / size)}\u00a0${unit}`;
}

function range(least: unknown, most: unknown, format = number): string {
  if (typeof most !== 'number') return typeof least === 'number' ? `${format(least)} or more` : '';
  if (least === most) return format(most);
  return `${typeof least === 'number' ? format(least) : 'up'} to ${format(most)}`;
}

const isTime = (node: SchemaNode): boolean =>
  String(node['$ref']).endsWith('/time') || String(node['pattern']).includes('|ms|');

function phrases(node: SchemaNode, definitions: SchemaDefinitions): string[] {
  const options = schemaAlternatives(node, definitions);
  const holding = (what: string, size: string, item: SchemaNode['items']): string => {
    const itemValues =
      typeof item === 'object' ? describeAllowedValues([item], definitions) : 'object';
    return `${what}${size && ` of ${size}`}${['object', 'text', 'list'].includes(itemValues) ? '' : ` (${itemValues})`}`;
  };
  return options.flatMap((option) => {
    if (isTime(option)) return [];
    if (option['$ref']) return '[latency](#latencies)';
    if ('const' in option) return inlineCode(option['const']);
    if (Array.isArray(option['enum'])) return option['enum'].map(inlineCode).join(', ');
    switch (option['type']) {
      case 'integer':
      case 'number':
        return (
          range(option['minimum'], option['maximum'], options.some(isTime) ? time : number) ||
          'number'
        );
      case 'boolean':
        return [inlineCode(true), inlineCode(false)];
      case 'string':
        return Number(option['maxLength']) > SHORT_TEXT
          ? `text of ${range(null, option['maxLength'])} characters`
          : 'text';
      case 'array':
        return option['prefixItems']
          ? 'list'
          : holding('list', range(option['minItems'] || null, option['maxItems']), option.items);
      case 'null':
        return inlineCode(null);
      default:
        return typeof option.additionalProperties === 'object'
          ? holding('map', range(null, option['maxProperties']), option.additionalProperties)
          : 'object';
    }
  });
}

export const describeAllowedValues = (
  nodes: readonly SchemaNode[],
  definitions: SchemaDefinitions,
): string => [...new Set(nodes.flatMap((node) => phrases(node, definitions)))].join(' or ');
