import { useApp } from '../kit/context.ts';
import { useFlowWords, useTracedPayment } from '../wording/use-flows.ts';

/**
 * Returns a caption about flows (payments that are handled in stages), such as how far the selected
 * payment has got. Returns null if no such caption applies.
 */
export function useFlowCaption(): string | null {
  const flowContext = useFlowWords();
  const trail = useTracedPayment();
  return useApp(({ summary, seekStatus, rewinding }) =>
    flowContext && seekStatus === null && !rewinding
      ? flowContext.format.flowCaption(flowContext, summary, trail)
      : null,
  );
}
