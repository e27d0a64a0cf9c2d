import { useApp } from '../../base/context.ts';
import { useFlowWords, useTrail } from '../../text/use-flows.ts';

/**
 * Returns a caption that gives the stage of the selected multi-step payment, or says which services are reachable. May
 * be null.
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
