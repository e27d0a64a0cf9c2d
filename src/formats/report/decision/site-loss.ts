import type { MeasuredGrid, WordedNote } from './text.ts';

/** A warning for each level that is recommended, or ruled out, with writes that one data centre alone confirms. */
export const siteLossWarnings = ({ plan, recommendation }: MeasuredGrid): WordedNote[] =>
  recommendation.standings
    .filter(
      (one) =>
        one.ruledOutBecause === 'site-loss' ||
        (one === recommendation.chosen && one.sitesWithUnreplicatedWrites.length > 0),
    )
    .map(({ level, sitesWithUnreplicatedWrites }) => ({
      kind: 'site-loss',
      parameters: {
        level,
        names: sitesWithUnreplicatedWrites.map((i) => plan.decision.sites[i]!.id).join(', '),
      },
    }));
