export const VALUE_UNITS = ['minutes', 'platform', 'likes', 'seats', 'count'] as const;
export type ValueUnit = (typeof VALUE_UNITS)[number];
