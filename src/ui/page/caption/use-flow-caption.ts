import { useApp } from '../../base/context.ts';
import { useFlowWords, useTrail } from '../../text/use-flows.ts';

/**
 * The caption for multi-step payments: the stage of the selected client's payment, or else which services are
 * reachable. Null means use the normal caption.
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
