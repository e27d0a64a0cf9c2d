import { useApp } from '../../kit/context.ts';
import { useFlowWords, useTrail } from '../../wording/use-flows.ts';

/** Returns a caption about multi-step payments, such as the selected payment's stage. Null if none applies. */
export function useFlowCaption(): string | null {
  const speech = useFlowWords();
  const trail = useTrail();
  return useApp(({ slice, replaying, rewinding }) =>
    speech && replaying === null && !rewinding
      ? speech.format.flowCaption(speech, slice, trail)
      : null,
  );
}
