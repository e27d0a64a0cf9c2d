/**
 * Props that make an SVG element a button. It is not a Tab stop by default: `use-arrow-keys.ts`
 * makes one of the map's buttons the Tab stop.
 */
export const AS_BUTTON = { role: 'button', tabIndex: -1 } as const;
export const AS_IMAGE = { role: 'img' } as const;
