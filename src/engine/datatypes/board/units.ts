/** The units in which a key's value can be displayed when it is not money. */
export const VALUE_UNITS = [
  'minutes',
  'platform',
  'likes',
  'seats',
  'count',
  'pieces',
  'score',
] as const;
export type ValueUnit = (typeof VALUE_UNITS)[number];
