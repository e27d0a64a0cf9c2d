/**
 * Props that make an SVG element a button. It is not a Tab stop by default: `use-arrow-keys.ts`
 * makes one of the map's buttons the Tab stop.
 */
export const BUTTON_ROLE_PROPS = { role: 'button', tabIndex: -1 } as const;
export const IMAGE_ROLE_PROPS = { role: 'img' } as const;
