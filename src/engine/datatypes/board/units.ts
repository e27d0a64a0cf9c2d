export const VALUE_UNITS = ['minutes', 'platform', 'likes', 'seats'] as const;
export type ValueUnit = (typeof VALUE_UNITS)[number];
