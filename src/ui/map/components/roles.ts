/**
 * Props that make an SVG element a button. The Tab key skips such a button by default. The whole
 * map has a single Tab stop, and `use-arrow-keys.ts` chooses which button that is.
 */
export const BUTTON_ROLE_PROPS = { role: 'button', tabIndex: -1 } as const;
export const IMAGE_ROLE_PROPS = { role: 'img' } as const;
