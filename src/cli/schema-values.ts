import { enumValueDescriptions } from './text/schema-values.ts';
import type { SchemaNode } from './schema-node.ts';

/**
 * Returns lines to append to a field's description, each explaining one of its allowed values. JSON
 * Schema has no keyword for describing the values of an enum.
 */
export function describeEnumValues(path: string, field: SchemaNode): string {
  const [, meanings] =
    Object.entries(enumValueDescriptions).find(([end]) => `.${path}`.endsWith(`.${end}`)) ?? [];
  if (!meanings) return '';
  return ((field['enum'] ?? [field['const']]) as string[])
    .map((value) => {
      if (!meanings[value]) throw new Error(`no words for ${value} of ${path}`);
      return `\n${value}: ${meanings[value]}`;
    })
    .join('');
}
