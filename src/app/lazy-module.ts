/** A module that is loaded on demand, and then cached. */
export interface LazyModule<T> {
  readonly getIfLoaded: () => T | null;
  /** Loads the module. A failed load is retried on the next call. */
  readonly load: () => Promise<T>;
}

export function lazyModule<T>(fetch: () => Promise<T>): LazyModule<T> {
  let loaded: T | null = null;
  return {
    getIfLoaded: () => loaded,
    load: async () => {
      loaded ??= await fetch();
      return loaded;
    },
  };
}
