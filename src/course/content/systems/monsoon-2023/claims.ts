import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import type { InclusiveRange } from '../../../../engine/systems/system.ts';
import { fictionalHoursToMicros } from './scenario.ts';

const orders = { service: 'orders' } as const;
const available = (site: string) => ({ measure: 'availability', ...orders, site }) as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  'andheri-availability': { ...available('andheri'), unit: 'share' },
  'lowest-elsewhere': {
    op: 'min',
    of: ['nariman-point', 'worli', 'bkc', 'vashi'].map(available),
    unit: 'share',
  },
  'unanswered-on-detour': {
    measure: 'unanswered',
    from: fictionalHoursToMicros(2.5) + ms(1000),
    // End the measurement 600 ms before the second cable is cut, so that this cut cannot fail any
    // counted request.
    to: fictionalHoursToMicros(4) - ms(600),
    unit: 'count',
  },
  violations: { measure: 'violations', ...orders, unit: 'count' },
  regressions: { measure: 'regressions', ...orders, unit: 'count' },
  'lost-writes': { measure: 'breaches', invariant: 'nothing-lost', unit: 'count' },
  'not-converged': { measure: 'breaches', invariant: 'converged', unit: 'count' },
  'pay-andheri-availability': { ...available('andheri'), service: 'pay', unit: 'share' },
  'pay-violations': { measure: 'violations', service: 'pay', unit: 'count' },
} as const satisfies Readings;

const claimBuilder = (strategy: string) => claimBuilderFor<typeof READINGS>({ strategy });

function outcome(
  strategy: string,
  andheri: InclusiveRange,
  elsewhere: number,
  lost: InclusiveRange | number,
) {
  const claim = claimBuilder(strategy);
  return [
    claim(`${strategy}-andheri`, 'andheri-availability', andheri),
    claim(`${strategy}-elsewhere`, 'lowest-elsewhere', [elsewhere, 1]),
    claim(`${strategy}-lost`, 'lost-writes', lost),
    claim(`${strategy}-converged`, 'not-converged', 0),
    // The payment service is always in CP mode, so it refuses the clients at the site Andheri while
    // Andheri is cut off. The partition lasts 75 s of the 178 s run, which leaves about 58%
    // availability.
    claim(`${strategy}-pay-andheri`, 'pay-andheri-availability', [0.53, 0.63]),
    claim(`${strategy}-pay-violations`, 'pay-violations', 0),
  ];
}

export const EXPECTED_RESULTS = [
  // With only one cable cut, traffic detours through Vashi, so no request in this interval goes
  // unanswered.
  claimBuilder('story')('detour', 'unanswered-on-detour', 0),
  claimBuilder('story')('before-ap', 'violations', 0, { at: fictionalHoursToMicros(5) - 1 }),
  // The partitioned site refuses requests for 25 s of 178 s, so its availability is about 86%. After the switch to AP,
  // the site accepts about 100 writes that are later lost.
  ...outcome('story', [0.83, 0.88], 0.97, [80, 140]),
  claimBuilder('story')('story-violations', 'violations', [150, 250]),
  // Without a mode switch, clients at the cut-off Andheri site are refused for 75 s of 178 s: about 58% availability.
  ...outcome('hands-off', [0.55, 0.6], 0.98, 0),
  claimBuilder('hands-off')('hands-off-violations', 'violations', 0),
  // The `stay` strategy stays in AP mode longer, so the cut-off site is unavailable for only 10 s of 178 s.
  ...outcome('stay', [0.92, 0.95], 0.97, [120, 300]),
  claimBuilder('stay')('stay-violations', 'violations', [210, 340]),
  // Check that values never decrease, instead of checking linearizability. The `forward` strategy
  // resolves conflicts by keeping the greatest value, and the linearizability check skips keys that
  // merge this way.
  ...outcome('forward', [0.98, 1], 0.98, 0),
  claimBuilder('forward')('forward-regressions', 'regressions', 0),
];
