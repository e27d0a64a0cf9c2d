import { PROTOCOL_LIMITS } from './limits.ts';
import { ProtocolError, assertSizeWithinLimit } from './problem.ts';
import type { ProtocolProblem, ProtocolWarning } from './problem.ts';
import type { Sandbox } from './types.ts';

let sandbox: Sandbox | null = null;
let loading: Promise<void> | null = null;

/**
 * Loads the interpreter that runs users' protocols. Await it once before simulating a run that uses
 * one.
 */
export function loadSandbox(): Promise<void> {
  loading ??= import('./sandbox/sandbox.ts')
    .then(async ({ createSandbox }) => void (sandbox = await createSandbox()))
    .catch((error: unknown) => {
      loading = null;
      throw error;
    });
  return loading;
}

/**
 * Returns the first error in a user's protocol that can be found without running it, or null if
 * there is none. It loads only the parser, and not the interpreter.
 */
export async function findSourceProblem(source: string): Promise<ProtocolProblem | null> {
  const { loadParserFor, prepareSource } = await import('./sandbox/prepare.ts');
  try {
    assertSizeWithinLimit('source', source.length, PROTOCOL_LIMITS.source);
    // The TypeScript parser is downloaded on demand, which can fail offline. Carry on without it,
    // so that syntax errors are still reported.
    await loadParserFor(source).catch(() => {});
    prepareSource(source);
    return null;
  } catch (error) {
    if (error instanceof ProtocolError) return error.problem;
    throw error;
  }
}

/**
 * Returns the likely mistakes in a user's protocol that can be found without running it. Returns an
 * empty list if the code has an error.
 */
export async function findSourceWarnings(source: string): Promise<readonly ProtocolWarning[]> {
  if (await findSourceProblem(source)) return [];
  return (await import('./sandbox/prepare.ts')).prepareSource(source).warnings;
}

/**
 * Returns true if the sandbox is ready to run `source`: the interpreter is loaded, and so is the
 * TypeScript parser if `source` needs it.
 */
export const isSandboxLoadedFor = (source: string): boolean =>
  sandbox?.hasParserFor(source) ?? false;

export function getLoadedSandbox(): Sandbox {
  if (!sandbox) throw new Error('await loadSandbox() before simulating a custom protocol');
  return sandbox;
}
