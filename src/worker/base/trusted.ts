/** All web workers are created here, because the CSP requires their script URLs to pass a Trusted Types policy. */
import { newLivenessLockName, watchLivenessLock } from './lifeline.ts';

/** The subset of Trusted Types used here; TypeScript's DOM library does not declare them yet. */
interface Factory {
  createPolicy(name: string, rules: { createScriptURL: (url: string) => string }): Policy;
}
interface Policy {
  createScriptURL(url: string): string;
}

/** The job that a worker does. The role is passed to the worker as the first word of its name. */
export type WorkerRole = 'run' | 'check' | 'tasks';

let policy: Policy | null = null;

function trusted(url: string | URL): string {
  const { trustedTypes } = globalThis as { readonly trustedTypes?: Factory };
  policy ??= trustedTypes?.createPolicy('cap-local', { createScriptURL: (own) => own }) ?? null;
  return policy?.createScriptURL(String(url)) ?? String(url);
}

/**
 * Wraps the native Worker so that its death fires an `error` event. It must be named `Worker`, because Vite
 * finds worker entries by `new Worker(new URL(…))`.
 */
export const Worker = function openWorker(url: URL, options?: WorkerOptions) {
  const name = `${options?.name} ${newLivenessLockName()}`;
  const worker = new globalThis.Worker(trusted(url), { ...options, name });
  watchLivenessLock(worker, name);
  return worker;
} as unknown as typeof globalThis.Worker;

export const registerServiceWorker = async () =>
  navigator.serviceWorker?.register(trusted('./sw.js'));
