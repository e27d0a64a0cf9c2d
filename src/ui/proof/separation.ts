import type { Micros, OperationRecord, Scenario } from '../../engine/internal.ts';
import type { ShownPeriod } from '../../worker/shared/metrics.ts';
import { askedHost } from '../wording/client-location.ts';

export type Periods = readonly ShownPeriod[];
type Side = ShownPeriod['sides'][number];
type Span = readonly [from: Micros, to: Micros];

export const overlaps = (
  { since, until }: Pick<ShownPeriod, 'since' | 'until'>,
  [from, to]: Span,
): boolean => since <= to && (until ?? to) >= from;

/** The sides that two requests were sent to, in the latest partition of `span` that kept them apart. */
export function separation(
  scenario: Scenario,
  periods: Periods,
  requests: readonly [OperationRecord, OperationRecord],
  span: Span,
): readonly [Side, Side] | null {
  for (const { sides } of periods.filter((period) => overlaps(period, span)).toReversed()) {
    const [one, other] = requests.map((request) =>
      sides.find(({ hosts }) => hosts.includes(askedHost(scenario, request))),
    );
    if (one && other && one !== other) return [one, other];
  }
  return null;
}

/** The indices of the links that join two sides, all of which their partition has cut. */
export function linksBetween({ fibres, hosts }: Scenario, sides: readonly [Side, Side]): number[] {
  const sideAt = (site: string): number =>
    sides.findIndex((side) =>
      hosts.some((host) => host.site === site && side.hosts.includes(host.id)),
    );
  return fibres.flatMap(({ a, b }, index) => {
    const ends = [sideAt(a), sideAt(b)];
    return ends.includes(0) && ends.includes(1) ? index : [];
  });
}
