/**
 * A map that is indexed by a service and one of that service's keys. It uses nested maps, which is
 * cheaper than joining the two names on every event.
 */
import type { Key } from '../model.ts';

export class ServiceKeyMap<T> {
  private readonly services = new Map<string, Map<Key, T>>();
  /** A cache of the service that was looked up last. Most runs have only one service. */
  private lastLookup: { readonly service: string; readonly keys: Map<Key, T> } | null = null;

  get(service: string, key: Key): T | undefined {
    if (this.lastLookup?.service !== service) {
      const keys = this.services.get(service);
      if (!keys) return undefined;
      this.lastLookup = { service, keys };
    }
    return this.lastLookup.keys.get(key);
  }

  set(service: string, key: Key, item: T): void {
    let keys = this.services.get(service);
    if (!keys) this.services.set(service, (keys = new Map()));
    keys.set(key, item);
  }

  clone<Copy = T>(copied: (item: T) => Copy): ServiceKeyMap<Copy> {
    const copy = new ServiceKeyMap<Copy>();
    for (const [service, keys] of this.services) {
      for (const [key, item] of keys) copy.set(service, key, copied(item));
    }
    return copy;
  }
}
