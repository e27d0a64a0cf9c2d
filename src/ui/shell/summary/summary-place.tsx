/** Lazily loads the run summary for screen readers, and the skip links that lead to it. */
import { isBeforeFirstPrompt } from '../../../app/player/guided.ts';
import type { Language } from '../../../engine/internal.ts';
import { loadDashboardMessages } from '../../live/meters/text/load.ts';
import { useApp } from '../../kit/context.ts';
import { ErrorBoundary } from '../../kit/guard.tsx';
import { useLazy } from '../../kit/lazy.ts';
import { loadSummaryText } from './text/load.ts';

async function loadSummary(language: Language) {
  const [{ AccessibleRunSummary }, { SkipLinks }, text, labels] = await Promise.all([
    import('./summary.tsx'),
    import('./skip-links.tsx'),
    loadSummaryText(language),
    loadDashboardMessages(language),
  ]);
  return { AccessibleRunSummary, SkipLinks, text, labels };
}

function useSummary() {
  const isWanted = useApp(
    (state) =>
      !isBeforeFirstPrompt(state) && state.summary.traceHash !== '' && !state.summary.isUnmeasured,
  );
  return useLazy(isWanted ? loadSummary : null);
}

export function LazySummaryPart({ part }: { readonly part: 'AccessibleRunSummary' | 'SkipLinks' }) {
  const loaded = useSummary();
  const isCovered = useApp(({ page }) => page !== null);
  if (!loaded || (isCovered && part === 'SkipLinks')) return null;
  const Part = loaded[part];
  return (
    <ErrorBoundary>
      <Part loaded={loaded} />
    </ErrorBoundary>
  );
}
