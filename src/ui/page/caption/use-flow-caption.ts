import { useApp } from '../../base/context.ts';
import { useFlowWords, useTrail } from '../../text/use-flows.ts';

/**
 * The caption for a scenario with multi-step payments. It describes the selected payment's stage, or else which
 * services are reachable. Null if there is nothing to describe.
 */
export function useFlowCaption(): string | null {
  const speech = useFlowWords();
  const trail = useTrail();
  return useApp(({ slice, replaying, rewinding }) =>
    speech && replaying === null && !rewinding
      ? speech.format.flowCaption(speech, slice, trail)
      : null,
  );
}
