export const AS_BUTTON = { role: 'button', tabIndex: 0 } as const;
export const AS_IMAGE = { role: 'img' } as const;
