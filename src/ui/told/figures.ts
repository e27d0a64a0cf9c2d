/** From a run's metrics to the figures that the dashboard and the comparison print. */
import type { Availability, Scenario } from '../../engine/index.ts';
import { lookedAt } from '../../store/run/looked.ts';
import type { Metrics, ShownSide } from '../../store/state/state.ts';
import { count } from '../../words/format.ts';
import type { DashboardMessages } from '../../words/load-dashboard.ts';

/** `none`: there is nothing to judge yet. Each has a colour (`data-grade`), a mark and a word. */
export type Grade = 'good' | 'partial' | 'bad' | 'none';

/** A percentage of fewer requests would claim more than is known. */
export const COUNTS_BELOW = 20;
/** What is printed as 95 %. */
const GOOD_FROM = 0.945;
/** A side that answers reads and refuses writes is degraded, not unavailable. */
const BAD_BELOW = 0.25;

/** Whole percent, but 100 and 0 only where they are exact. */
export function percent(share: number): string {
  const whole = Math.round(share * 100);
  if (whole === 100 && share < 1) return `${Math.floor(share * 1000) / 10}\u00a0%`;
  if (whole === 0 && share > 0) return `${Math.ceil(share * 1000) / 10}\u00a0%`;
  return `${whole}\u00a0%`;
}

export function availabilityText({ answered, closed }: Availability): string {
  if (closed === 0) return '–';
  return closed < COUNTS_BELOW ? `${count(answered)}/${count(closed)}` : percent(answered / closed);
}

export function availabilityGrade({ answered, closed }: Availability): Grade {
  if (closed === 0) return 'none';
  const share = answered / closed;
  return share >= GOOD_FROM ? 'good' : share < BAD_BELOW ? 'bad' : 'partial';
}

export const total = (counts: readonly Availability[]): Availability => ({
  answered: counts.reduce((sum, { answered }) => sum + answered, 0),
  closed: counts.reduce((sum, { closed }) => sum + closed, 0),
});

/** A side's colour on the dashboard's dark ground; the map gives it the same hue. */
export const sideColour = ({ pattern }: Pick<ShownSide, 'pattern'>): string =>
  `var(--led-side-${pattern})`;

/** A side that only keeps data for other services is asked by no client, and has no availability. */
export const hasClients = (
  { clients, services }: Scenario,
  { closed, hosts }: ShownSide,
): boolean =>
  closed > 0 ||
  hosts.length === 0 ||
  clients.length === 0 ||
  clients.some(({ service }) => services[service]!.hosts.some((host) => hosts.includes(host)));

export interface Consistency {
  readonly grade: Grade;
  /** "Linearizable", the number of violations, or how far data that merges has diverged. */
  readonly text: string;
}

export function consistencyOf(
  { consistency: says }: DashboardMessages,
  scenario: Scenario,
  { verdict, violations, byPlace, agree, replicasBehind, oversold }: Metrics,
): Consistency {
  // Replicas that have converged on more sales than there was stock are no success.
  if (oversold) return { grade: 'bad', text: says.oversold };
  const { merges, isRegister } = lookedAt(scenario);
  if (merges) {
    return agree
      ? { grade: 'good', text: says.converged }
      : { grade: 'partial', text: says.diverged({ n: replicasBehind }) };
  }
  if (!isRegister) return { grade: 'none', text: says.notChecked };
  if (violations > 0) return { grade: 'bad', text: says.violations({ n: violations }) };
  if (verdict === 'violated') return { grade: 'bad', text: says.notLinearizable };
  if (verdict === 'unknown') return { grade: 'none', text: says.undecided };
  if (total(byPlace).answered === 0) return { grade: 'none', text: says.noAnswers };
  return { grade: 'good', text: says.linearizable };
}
