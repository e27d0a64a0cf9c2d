import { isSandboxLoaded, loadSandbox } from '../protocol/custom/load.ts';
import { protocolSourcesIn } from '../scenario/custom-protocol.ts';

/** True if `data` holds a user's protocol, and the sandbox is not loaded yet. */
export const needsSandbox = (data: unknown): boolean =>
  !isSandboxLoaded() && protocolSourcesIn(data).length > 0;

/** Loads the sandbox only if `data`, such as a run or a task's input, holds a user's protocol. */
export async function loadSandboxFor(data: unknown): Promise<void> {
  if (needsSandbox(data)) await loadSandbox();
}
