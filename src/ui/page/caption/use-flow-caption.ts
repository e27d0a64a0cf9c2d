import { useApp } from '../../base/context.ts';
import { useFlowWords, useTrail } from '../../text/use-flows.ts';

/** A caption describing the selected multi-step payment's stage, or else which services are reachable. May be null. */
export function useFlowCaption(): string | null {
  const speech = useFlowWords();
  const trail = useTrail();
  return useApp(({ slice, replaying, rewinding }) =>
    speech && replaying === null && !rewinding
      ? speech.format.flowCaption(speech, slice, trail)
      : null,
  );
}
