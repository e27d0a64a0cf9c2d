/** Sums, for each service, the time spent in split brain (several primaries at once). */
import type { Micros } from '../model.ts';
import { splitBrainLeadersOf } from './replication.ts';
import type { LiveRunState, IndexedScenario } from './world.ts';

/**
 * The time that each service has spent in split brain, by service name. `past` is the total length
 * of the periods that have ended. `since` is the start of the current period, or null if there is
 * no split brain now.
 */
export type SplitBrainDurations = Readonly<
  Record<string, { readonly past: Micros; readonly since: Micros | null }>
>;

/** The kinds of event after which the number of replicas that act as leader may have changed. */
export const LEADER_CHANGE_NOTE_KINDS: ReadonlySet<string> = new Set([
  'became-leader',
  'stepped-down',
  'took-over',
]);

/**
 * Returns `known` updated to the current state of the replicas, starting or ending a split-brain
 * period for each service where necessary.
 */
export function updateSplitBrainDurations(
  known: SplitBrainDurations,
  now: Micros,
  { services }: IndexedScenario,
  { replicas }: LiveRunState,
): SplitBrainDurations {
  return services.reduce((all, { name, slots }) => {
    const { past, since } = Object.hasOwn(all, name) ? all[name]! : { past: 0, since: null };
    const isSplit = splitBrainLeadersOf(slots.map((slot) => replicas[slot]!)).length > 0;
    if (isSplit === (since !== null)) return all;
    return {
      ...all,
      [name]: since === null ? { past, since: now } : { past: past + now - since, since: null },
    };
  }, known);
}
