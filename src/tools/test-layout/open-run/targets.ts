/**
 * Saves the KPI targets and alert thresholds in My work, the user's list of saved items, and
 * restores them.
 */
import { KPIS, TARGETS, THRESHOLDS } from '../../model.ts';
import type { KpiName, Targets, Thresholds } from '../../model.ts';
import type { App } from '../../../app/state/app.ts';
import type { WorkItem } from '../../../app/state/work.ts';
import { orNull } from '../../../app/my-work/library.ts';
import { resumedItem, setResumed } from '../../../app/my-work/resume.ts';

interface Limits {
  readonly targets: Targets;
  readonly thresholds: Thresholds;
}

interface LimitsStore {
  readonly setState: (limits: Limits) => void;
  readonly subscribe: (listener: (now: Limits, before: Limits) => void) => unknown;
}

/**
 * Returns `given` with its missing fields filled in from `defaults`. Returns null if it has an
 * unknown field or an invalid value.
 */
function filled<T extends object>(defaults: T, given: unknown): T | null {
  if (typeof given !== 'object' || given === null) return null;
  const isValid = Object.entries(given).every(([name, value]) => {
    const most = KPIS[name as KpiName] === 'share' ? 1 : Number.MAX_SAFE_INTEGER;
    return (
      Object.hasOwn(defaults, name) && typeof value === 'number' && value >= 0 && value <= most
    );
  });
  return isValid ? { ...defaults, ...given } : null;
}

export function readTargets(text: string): Limits | null {
  const file = orNull(() => JSON.parse(text) as Record<string, unknown>);
  const targets = filled(TARGETS.fintech, file?.['targets']);
  const thresholds = filled(THRESHOLDS, file?.['thresholds']);
  return targets && thresholds && { targets, thresholds };
}

const isPreset = (targets: Targets): boolean =>
  Object.values(TARGETS).some((preset) => JSON.stringify(preset) === JSON.stringify(targets));

/**
 * Restores the most recent targets, and saves every later change. Returns a function that opens a
 * saved item's targets, or the defaults if it is given no item.
 */
export function autosaveTargets(app: App, store: LimitsStore): (item?: WorkItem) => boolean {
  let document = app.work.open();
  let isOpening = false;
  const open = (item?: WorkItem): boolean => {
    const limits = item
      ? readTargets(item.text)
      : { targets: TARGETS.fintech, thresholds: THRESHOLDS };
    if (!limits) return false;
    document = app.work.open(item);
    isOpening = true;
    store.setState(limits);
    isOpening = false;
    setResumed(app.storage, 'targets', document.id());
    return true;
  };
  const last = resumedItem(app, 'targets');
  if (last) open(last);
  store.subscribe(({ targets, thresholds }, before) => {
    if (isOpening || (targets === before.targets && thresholds === before.thresholds)) return;
    // Choosing a preset replaces every target. So start a new saved item, to keep the user's custom
    // targets from being overwritten.
    const isPresetChosen = Object.values(TARGETS).includes(targets);
    if (isPresetChosen && !isPreset(before.targets)) document = app.work.open();
    const text = JSON.stringify({ version: 1, kind: 'targets', targets, thresholds }, null, 2);
    document.save({ kind: 'targets', title: '', text });
    setResumed(app.storage, 'targets', document.id());
  });
  return open;
}
