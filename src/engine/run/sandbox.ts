import { isSandboxLoadedFor, loadSandbox, getLoadedSandbox } from '../protocol/custom/load.ts';
import { protocolSourcesIn } from '../scenario/custom-protocol.ts';

/**
 * Returns true if `data` contains a user-written protocol, and the sandbox that runs it is not
 * loaded yet.
 */
export const needsSandbox = (data: unknown): boolean =>
  !protocolSourcesIn(data).every(isSandboxLoadedFor);

/** Loads the sandbox only if `data`, such as a run or a task's input, holds a user's protocol. */
export async function loadSandboxFor(data: unknown): Promise<void> {
  for (const source of protocolSourcesIn(data)) {
    await loadSandbox();
    await getLoadedSandbox().loadParserFor(source);
  }
}
