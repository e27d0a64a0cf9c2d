import type { App } from './app.ts';

/** Returns a getter that creates one value per app on first use, so that the value outlives any panel. */
export function perApp<T, Rest extends unknown[]>(create: (app: App, ...rest: Rest) => T) {
  const known = new WeakMap<App, T>();
  return (app: App, ...rest: Rest): T =>
    known.get(app) ?? known.set(app, create(app, ...rest)).get(app)!;
}
