/**
 * Serializes a system (a scenario with its demos, measurements and texts) as JSON that is formatted
 * for editing by hand.
 */

import { LIMITS, serializeSystem } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';

const WIDTH = 100;
/** A list item that fits in this many characters is written on one line, which is easy to copy or delete by hand. */
const ITEM_WIDTH = 600;

const isGroup = (value: unknown): value is object => typeof value === 'object' && value !== null;

const labelled = (group: object): (readonly [label: string, value: unknown])[] =>
  Object.entries(group).map(([name, value]) => [
    Array.isArray(group) ? '' : `${JSON.stringify(name)}: `,
    value,
  ]);

function inOneLine(value: unknown): string {
  if (!isGroup(value)) return JSON.stringify(value);
  const items = labelled(value).map(([label, item]) => label + inOneLine(item));
  if (Array.isArray(value)) return `[${items.join(', ')}]`;
  return items.length === 0 ? '{}' : `{ ${items.join(', ')} }`;
}

function laidOut(value: unknown, indent: string, width: number): string {
  const line = inOneLine(value);
  if (!isGroup(value) || line.length <= Math.max(2, width - indent.length)) return line;
  const inner = `${indent}  `;
  const items = labelled(value).map(([label, item]) => {
    const isItem = isGroup(item) && (label === '' ? !('steps' in item) : 'measure' in item);
    return inner + label + laidOut(item, inner, isItem ? ITEM_WIDTH : WIDTH - label.length);
  });
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  return `${open}\n${items.join(',\n')}\n${indent}${close}`;
}

export function serializeSystemFile(system: SystemRecord): string {
  const file = serializeSystem(system);
  const text = `${laidOut(file, '', WIDTH)}\n`;
  // Drop the indentation if it would push the file over the size limit for reading.
  return text.length <= LIMITS.text ? text : `${JSON.stringify(file)}\n`;
}
