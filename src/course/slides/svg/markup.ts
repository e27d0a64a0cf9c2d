import { escaped } from '../../../ui/map/render/svg-context.ts';

export type Attributes = Readonly<Record<string, string | number | false>>;

export const rounded = (value: number): number => Math.round(value * 100) / 100;

/**
 * Returns the markup of an SVG element. Attributes whose value is `false` are omitted. `content`
 * must be markup, and is not escaped.
 */
export function tag(name: string, attributes: Attributes, content = ''): string {
  const written = Object.entries(attributes).map(([key, value]) => {
    if (value === false) return '';
    return ` ${key}="${typeof value === 'number' ? rounded(value) : escaped(value)}"`;
  });
  return `<${name}${written.join('')}>${content}</${name}>`;
}

/** Wraps `content` in a `<g>` element, unless the content is empty or no attribute is set. */
export const group = (attributes: Attributes, content: string): string =>
  content && Object.values(attributes).some((value) => value !== false)
    ? tag('g', attributes, content)
    : content;

export const placeOf = ({ x, y, width, height }: DOMRect) => ({ x, y, width, height });

/** Collects the `<defs>` content of one picture: its clip paths, gradients, patterns and masks. */
export class Definitions {
  markup = '';
  private count = 0;

  /** Adds a definition, and returns the `url(#id)` that refers to it. */
  add(name: string, attributes: Attributes, content: string): string {
    const id = `slide-${this.count++}`;
    this.markup += tag(name, { id, ...attributes }, content);
    return `url(#${id})`;
  }

  clipPath(d: string): string {
    return this.add('clipPath', {}, tag('path', { d }));
  }
}
