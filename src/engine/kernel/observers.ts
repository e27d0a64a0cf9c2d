/**
 * Groups a run's observers by the callbacks ("hooks") that they implement. The grouping is done
 * once, so that each event calls only the observers that handle it.
 */
import type { RunObserver } from './ports.ts';

type Hook = Exclude<keyof RunObserver, 'clone' | 'isShared'>;
type ObserverWith<H extends Hook> = RunObserver & Required<Pick<RunObserver, H>>;
/** For each observer callback (hook), the observers that implement it. */
export type ObserversByHook = { readonly [H in Hook]: readonly ObserverWith<H>[] };

/**
 * Returns the observers for a clone of the run. An observer that can be cloned is cloned, a shared
 * one is reused, and any other is left out.
 */
export const cloneObservers = (observers: readonly RunObserver[]): RunObserver[] =>
  observers.flatMap((observer) => observer.clone?.() ?? (observer.isShared ? observer : []));

export function observersByHook(observers: readonly RunObserver[]): ObserversByHook {
  const withHook = <H extends Hook>(hook: H): readonly ObserverWith<H>[] =>
    observers.filter((observer): observer is ObserverWith<H> => observer[hook] !== undefined);
  return {
    sent: withHook('sent'),
    delivered: withHook('delivered'),
    died: withHook('died'),
    resent: withHook('resent'),
    invoked: withHook('invoked'),
    overloaded: withHook('overloaded'),
    stepped: withHook('stepped'),
    responded: withHook('responded'),
    noted: withHook('noted'),
    crashed: withHook('crashed'),
    restarted: withHook('restarted'),
    cutChanged: withHook('cutChanged'),
    waiting: withHook('waiting'),
    touched: withHook('touched'),
    pairChanged: withHook('pairChanged'),
    paused: withHook('paused'),
    resumed: withHook('resumed'),
    switched: withHook('switched'),
    intervening: withHook('intervening'),
    switching: withHook('switching'),
  };
}
