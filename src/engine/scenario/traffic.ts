/**
 * Defines the levels of the run setting `traffic`, which adds background clients that use the same
 * wallet as the user's clients. Share links store only the level's name, so a released level must
 * never change.
 */
import type { Crowd, Run } from './types.ts';

export const TRAFFIC_SETTING_PATH = 'traffic';

/** Fifteen clients who each check one shared balance about once a second. */
const READERS = {
  size: 15,
  keys: 1,
  readShare: 1,
  gapMin: 800_000,
  gapMax: 1_200_000,
  // The deadline is long enough for the four round trips of a conditional write.
  deadline: 750_000,
};

const LIGHT = {
  ...READERS,
  balance: 9000,
  // The payers take turns paying these amounts. They are chosen so that the two sides of a
  // predefined partition never spend the same total, whichever side pays first. The two sides'
  // balances therefore always differ.
  turns: { gap: 1_000_000, amounts: [11, 2, 3, 13, 15] },
};

/**
 * The background clients of each traffic level. Where they pay, the balance is large enough for
 * the longest run that the page plays.
 */
export const TRAFFIC_CROWDS = {
  /** Relatives who only check the balance, so that money moves only when the user pays. */
  relatives: { ...READERS, balance: 1000 },
  light: LIGHT,
  /**
   * Light traffic with round amounts, so that balances can be checked by mental arithmetic. These
   * amounts also give the sides of a partition different totals.
   */
  round: {
    ...LIGHT,
    balance: 10_000,
    turns: { gap: 1_750_000, amounts: [10, 20, 40, 20, 40] },
  },
  heavy: { size: 200, balance: 90_000, payMin: 1, payMax: 4 },
} satisfies Record<string, Partial<Crowd>>;

export const isTrafficLevel = (value: unknown): value is keyof typeof TRAFFIC_CROWDS =>
  typeof value === 'string' && Object.hasOwn(TRAFFIC_CROWDS, value);

export const trafficLevelOf = ({ settings }: Pick<Run, 'settings'>) =>
  settings.findLast(({ path }) => path === TRAFFIC_SETTING_PATH)?.value;
