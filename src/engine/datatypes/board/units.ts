/** Display units for numeric values that are not money. */
export const UNITS = ['minutes', 'platform', 'likes', 'seats'] as const;
export type ValueUnit = (typeof UNITS)[number];
