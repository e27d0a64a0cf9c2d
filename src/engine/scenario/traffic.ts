/**
 * The run setting `traffic`: background clients that use the phones' wallet. Links carry only the level's name, so a
 * released level must never change.
 */
import type { Crowd, Run } from './types.ts';

export const TRAFFIC = 'traffic';

/** Each level's balance outlasts the longest run that the page plays. */
export const TRAFFIC_CROWDS = {
  light: {
    size: 15,
    keys: 1,
    balance: 9000,
    readShare: 1,
    gapMin: 800_000,
    gapMax: 1_200_000,
    // Long enough for the four round trips of a conditional write.
    deadline: 750_000,
    // With these amounts the sides of a named partition have never spent the same, whoever pays first.
    turns: { gap: 1_000_000, amounts: [11, 2, 3, 13, 15] },
  },
  heavy: { size: 200, balance: 90_000, payMin: 1, payMax: 4 },
} satisfies Record<string, Partial<Crowd>>;

export const trafficOf = ({ settings }: Pick<Run, 'settings'>) =>
  settings.findLast(({ path }) => path === TRAFFIC)?.value;
