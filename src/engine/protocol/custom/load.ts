import type { Sandbox } from './types.ts';

let sandbox: Sandbox | null = null;
let loading: Promise<void> | null = null;

/** Loads the interpreter that runs users' protocols. Await it once before simulating such a run. */
export function loadSandbox(): Promise<void> {
  loading ??= import('./sandbox/sandbox.ts')
    .then(async ({ createSandbox }) => void (sandbox = await createSandbox()))
    .catch((error: unknown) => {
      loading = null;
      throw error;
    });
  return loading;
}

export const isSandboxLoaded = (): boolean => sandbox !== null;

export function loadedSandbox(): Sandbox {
  if (!sandbox) throw new Error('await loadSandbox() before simulating a custom protocol');
  return sandbox;
}
