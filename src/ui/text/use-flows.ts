/** What the page needs where flows run or writes add up. It loads on demand, with its sentences. */
import { useMemo } from 'react';
import type { Trail, Language } from '../../engine/internal.ts';
import { focusOf } from '../../store/run/focus.ts';
import type { RunSummary, State } from '../../store/state/state.ts';
import { loadFlowWords } from '../../i18n/catalogues.ts';
import { useApp, useScreen, useShell } from '../base/context.ts';
import { useLazy } from '../base/lazy.ts';
import type { Screen } from '../base/screen.ts';

export async function loadFlows(language: Language) {
  const [format, says] = await Promise.all([import('./flow-text.ts'), loadFlowWords(language)]);
  return { format, says };
}

function isWanted({ scenario }: State): boolean {
  const { isFlow, addsUp } = focusOf(scenario);
  return isFlow || addsUp || Object.keys(scenario.services).length > 1;
}

const NO_TEXT = {};

/** Null until it has loaded, and in a run that needs none of it. */
export function useFlowWords() {
  const { words, system } = useShell();
  const scenario = useApp((state) => state.scenario);
  const wanted = useApp(isWanted);
  const loaded = useLazy(wanted ? loadFlows : null);
  const text = system?.text ?? NO_TEXT;
  return useMemo(
    () => (wanted && loaded ? { ...loaded, words, text, scenario } : null),
    [wanted, loaded, words, text, scenario],
  );
}

/** The phone that made the latest operation of a flow, and the id of that operation. */
export function latestOf({ flows }: RunSummary): { client: string; id: number } | undefined {
  const [latest] = Object.entries(flows?.trails ?? {}).toSorted(
    ([, a], [, b]) => b.operation.invokedIndex - a.operation.invokedIndex,
  );
  return latest && { client: latest[0], id: latest[1].operation.id };
}

/** The phone that paid last, unless another was chosen since. */
export function followedIn(slice: RunSummary, chosen: Screen['followed']): string | undefined {
  const latest = latestOf(slice);
  const isChosen =
    chosen &&
    chosen.since === latest?.id &&
    slice.phones.some((one) => one.client === chosen.client);
  return isChosen ? chosen.client : latest?.client;
}

export function useTrail(): Trail | undefined {
  const chosen = useScreen((screen) => screen.followed);
  return useApp(({ slice }) => slice.flows?.trails[followedIn(slice, chosen) ?? '']);
}

/** The playhead in quarters of a second, so that a countdown does not render with every frame. */
export const useCoarseTime = (): number =>
  useApp(({ playhead }) => playhead - (playhead % 250_000));
