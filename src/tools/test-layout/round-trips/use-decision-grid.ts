import { useCallback, useEffect, useMemo, useState } from 'react';
import {
  DECISION_RUNS,
  DEFAULT_DECISION,
  hasOwnCosts,
  measureWithCosts,
  planGrid,
} from '../../model.ts';
import type { DecisionFile, Need } from '../../model.ts';
import { encodeDecision, resolveDecision } from './state/decision-draft.ts';
import type { Draft } from './state/decision-draft.ts';
import { decisionStorageOf } from './state/decision-storage.ts';
import type { App } from '../../../app/state/app.ts';
import { addressOf } from '../../../app/state/destinations.ts';
import { createCache, useMeasurement } from '../use-measurement.ts';
import { draft } from './state/draft.ts';

/** The debounce delay between the last keystroke and restarting the simulations. */
const TYPING_PAUSE_MS = 400;

const cache = createCache();

/** Fills the decision form from the URL's query string, or else with the user's last decision. */
export function openAddressed(app: App): void {
  decisionStorageOf(app, draft);
  const value = new URLSearchParams(location.search).get(addressOf('decide'));
  if (value && value !== encodeDecision(draft.store.getState().file)) draft.readLink(value);
}

/** Returns the form's inputs once the user stops typing. Also saves them in the URL, so that they survive a reload. */
function useSettledFile(file: DecisionFile): DecisionFile {
  const [settled, setSettled] = useState(file);
  useEffect(() => {
    const timer = setTimeout(() => {
      setSettled(file);
      const address = new URL(location.href);
      if (file === DEFAULT_DECISION || !address.searchParams.has(addressOf('decide'))) return;
      address.searchParams.set(addressOf('decide'), encodeDecision(file));
      history.replaceState(history.state, '', address);
    }, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [file]);
  return settled;
}

/** While mounted, runs the simulations that fill the results grid for the form's current inputs. */
export function useDecisionGrid(typed: DecisionFile, unread: Draft['problem'], isPriced: boolean) {
  const file = useSettledFile(typed);
  const resolved = useMemo(() => resolveDecision(file), [file]);
  const problem = unread ?? (resolved.ok ? null : resolved.problem);
  const decision = resolved.ok && !unread ? resolved.value.decision : null;
  const plan = useMemo(
    () => decision && planGrid(decision, (kind) => kind !== 'siteLost' || hasOwnCosts(decision)),
    [decision],
  );
  const whole = useMemo(() => decision && isPriced && planGrid(decision), [decision, isPriced]);
  const measure = useCallback(
    (need: Need) => plan && measureWithCosts(need, plan, whole || null, DECISION_RUNS),
    [plan, whole],
  );
  return { file, resolved, problem, plan, ...useMeasurement(cache, measure) };
}
