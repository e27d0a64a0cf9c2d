/** ARIA roles for SVG groups, where native HTML elements cannot be used. */
export const AS_BUTTON = { role: 'button', tabIndex: 0 } as const;
export const AS_IMAGE = { role: 'img' } as const;
