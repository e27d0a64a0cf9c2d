import { useCallback, useEffect, useMemo, useState } from 'react';
import {
  FINAL_RUN_COUNT,
  DEFAULT_DECISION,
  hasUserCostInputs,
  measureDecisionWithCosts,
  planGrid,
} from '../../model.ts';
import type { DecisionFile, TaskResultRequester } from '../../model.ts';
import { encodeDecision, resolveDecision } from './state/decision-draft.ts';
import type { DecisionDraft } from './state/decision-draft.ts';
import { getDecisionStorage } from './state/decision-storage.ts';
import type { App } from '../../../app/state/app.ts';
import { pageQueryParameter } from '../../../app/state/destinations.ts';
import { createMeasurementCache, useMeasurement } from '../use-measurement.ts';
import { decisionDraft } from './state/draft.ts';

/** The debounce delay between the last keystroke and restarting the simulations. */
const TYPING_PAUSE_MS = 400;

const cache = createMeasurementCache();

/** Fills the decision form from the URL's query string, or else with the user's last decision. */
export function loadDecisionFromUrl(app: App): void {
  getDecisionStorage(app, decisionDraft);
  const value = new URLSearchParams(location.search).get(pageQueryParameter('decide'));
  if (value && value !== encodeDecision(decisionDraft.store.getState().file))
    decisionDraft.readLink(value);
}

/** Returns the form's inputs once the user stops typing. Also saves them in the URL, so that they survive a reload. */
function useSettledFile(file: DecisionFile): DecisionFile {
  const [settled, setSettled] = useState(file);
  useEffect(() => {
    const timer = setTimeout(() => {
      setSettled(file);
      const address = new URL(location.href);
      if (file === DEFAULT_DECISION || !address.searchParams.has(pageQueryParameter('decide')))
        return;
      address.searchParams.set(pageQueryParameter('decide'), encodeDecision(file));
      history.replaceState(history.state, '', address);
    }, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [file]);
  return settled;
}

/** While mounted, runs the simulations that fill the results grid for the form's current inputs. */
export function useDecisionGrid(
  typed: DecisionFile,
  unread: DecisionDraft['problem'],
  isPriced: boolean,
) {
  const file = useSettledFile(typed);
  const resolved = useMemo(() => resolveDecision(file), [file]);
  const problem = unread ?? (resolved.ok ? null : resolved.problem);
  const decision = resolved.ok && !unread ? resolved.value.decision : null;
  const plan = useMemo(
    () =>
      decision && planGrid(decision, (kind) => kind !== 'siteLost' || hasUserCostInputs(decision)),
    [decision],
  );
  const whole = useMemo(() => decision && isPriced && planGrid(decision), [decision, isPriced]);
  const measure = useCallback(
    (need: TaskResultRequester) =>
      plan && measureDecisionWithCosts(need, plan, whole || null, FINAL_RUN_COUNT),
    [plan, whole],
  );
  return { file, resolved, problem, plan, ...useMeasurement(cache, measure) };
}
