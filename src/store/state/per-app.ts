import type { App } from './app.ts';

/** Returns a getter that creates its value on an app's first call, so that the value outlasts the panel that uses it. */
export function perApp<T, Rest extends unknown[]>(create: (app: App, ...rest: Rest) => T) {
  const known = new WeakMap<App, T>();
  return (app: App, ...rest: Rest): T =>
    known.get(app) ?? known.set(app, create(app, ...rest)).get(app)!;
}
