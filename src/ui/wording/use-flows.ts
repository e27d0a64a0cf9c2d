/** Lazy-loads text that only some runs need: multi-step payments, summed values, queues, several services. */
import { useMemo } from 'react';
import type { SystemText, PaymentSnapshot, Language } from '../../engine/internal.ts';
import { displayedDataOf } from '../../app/run/focus.ts';
import type { RunSummary, State } from '../../app/state/state.ts';
import { loadFlowWords } from '../text/flows/load.ts';
import { useApp, useScreen, useShell } from '../kit/context.ts';
import { useLazy } from '../kit/lazy.ts';
import type { Screen } from '../kit/screen.ts';

export async function loadFlowTextAndFormatters(language: Language) {
  const [{ flowMessageLabel, flowCaption }, text] = await Promise.all([
    import('./flow-text.ts'),
    loadFlowWords(language),
  ]);
  return { format: { flowMessageLabel, flowCaption }, text };
}

/**
 * Returns whether the run needs the lazy-loaded text for flows (multi-step payments), summed
 * values, queues or multiple services.
 */
export function needsFlowWords({ scenario, summary }: State): boolean {
  const { isFlow, isSumOfWrites } = displayedDataOf(scenario);
  const hasQueues =
    summary.congestion !== undefined ||
    Object.values(scenario.services).some(({ serviceMicros }) => serviceMicros);
  return isFlow || isSumOfWrites || hasQueues || Object.keys(scenario.services).length > 1;
}

const NO_TEXT: SystemText = {};

/**
 * Lazy-loads the text for multi-step payments and similar features. Returns null while it is
 * loading, or if the run does not need it.
 */
export function useFlowWords() {
  const { words, system } = useShell();
  const scenario = useApp((state) => state.scenario);
  const wanted = useApp(needsFlowWords);
  const loaded = useLazy(wanted ? loadFlowTextAndFormatters : null);
  const systemText = system?.text ?? NO_TEXT;
  return useMemo(
    () => (wanted && loaded ? { ...loaded, words, systemText, scenario } : null),
    [wanted, loaded, words, systemText, scenario],
  );
}

/** Returns the client and id of the most recently started multi-step transaction (`Flow`). */
export function latestFlowOf({ flows }: RunSummary): { client: string; id: number } | undefined {
  const [latest] = Object.entries(flows?.trails ?? {}).toSorted(
    ([, a], [, b]) => b.operation.invokedIndex - a.operation.invokedIndex,
  );
  return latest && { client: latest[0], id: latest[1].operation.id };
}

/**
 * Returns the client whose flow (multi-step transaction) the UI is following. This is the client
 * that started the latest flow, unless the user has picked another client since then.
 */
export function followedClientOf(
  summary: RunSummary,
  chosen: Screen['followedPayment'],
): string | undefined {
  const latest = latestFlowOf(summary);
  const isChosen =
    chosen &&
    chosen.latestPaymentId === latest?.id &&
    summary.phones.some((phone) => phone.client === chosen.client);
  return isChosen ? chosen.client : latest?.client;
}

/** Returns the progress record of the multi-step payment that is being traced, if any. */
export function useFollowedPayment(): PaymentSnapshot | undefined {
  const chosen = useScreen((screen) => screen.followedPayment);
  return useApp(({ summary }) => summary.flows?.trails[followedClientOf(summary, chosen) ?? '']);
}

/**
 * Returns the playhead rounded down to 250 ms, so that a countdown does not re-render on every
 * frame.
 */
export const useCoarsePlayhead = (): number =>
  useApp(({ playhead }) => playhead - (playhead % 250_000));
