import { useApp } from '../../base/context.ts';
import { useFlowWords, useTrail } from '../../text/use-flows.ts';

/** The stage of the followed operation, else the state of the flow's network. Null: the usual caption is right. */
export function useFlowCaption(): string | null {
  const speech = useFlowWords();
  const trail = useTrail();
  return useApp(({ slice, replaying, rewinding }) =>
    speech && replaying === null && !rewinding
      ? speech.format.flowCaption(speech, slice, trail)
      : null,
  );
}
