import type { App } from './app.ts';

/** Returns a getter that creates one value per app on first use, so that the value outlives any panel. */
export function perApp<T, Rest extends unknown[], Parts extends object = App>(
  create: (app: Parts, ...rest: Rest) => T,
) {
  const values = new WeakMap<Parts, T>();
  return (app: Parts, ...rest: Rest): T =>
    values.get(app) ?? values.set(app, create(app, ...rest)).get(app)!;
}
