import type { OpenTrial } from '../../worker/batch/client.ts';

/**
 * Starts a batch worker and returns a stop function. No callback fires after stopping. If the worker cannot start,
 * calls `died` and returns null.
 */
export function startTrial(open: OpenTrial, ...[question, hear, died]: Parameters<OpenTrial>) {
  let isOpen = true;
  try {
    const close = open(
      question,
      (message) => isOpen && hear(message),
      () => isOpen && died(),
    );
    return (): void => {
      isOpen = false;
      close();
    };
  } catch {
    died();
    return null;
  }
}
