/**
 * Saves the KPI targets and alert thresholds in My work, the user's list of saved items, and
 * restores them.
 */
import { KPI_UNITS, KPI_TARGET_PRESETS, DEFAULT_ALERT_THRESHOLDS } from '../../model.ts';
import type { KpiName, KpiTargets, AlertThresholds } from '../../model.ts';
import type { App } from '../../../app/state/app.ts';
import type { WorkItem } from '../../../app/state/work.ts';
import { tryOrNull } from '../../../app/my-work/library.ts';
import { lastOpenedItem, setLastOpenedItem } from '../../../app/my-work/resume.ts';

interface Limits {
  readonly targets: KpiTargets;
  readonly thresholds: AlertThresholds;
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
    const most = KPI_UNITS[name as KpiName] === 'share' ? 1 : Number.MAX_SAFE_INTEGER;
    return (
      Object.hasOwn(defaults, name) && typeof value === 'number' && value >= 0 && value <= most
    );
  });
  return isValid ? { ...defaults, ...given } : null;
}

export function parseTargetsFile(text: string): Limits | null {
  const file = tryOrNull(() => JSON.parse(text) as Record<string, unknown>);
  const targets = filled(KPI_TARGET_PRESETS.fintech, file?.['targets']);
  const thresholds = filled(DEFAULT_ALERT_THRESHOLDS, file?.['thresholds']);
  return targets && thresholds && { targets, thresholds };
}

const isPreset = (targets: KpiTargets): boolean =>
  Object.values(KPI_TARGET_PRESETS).some(
    (preset) => JSON.stringify(preset) === JSON.stringify(targets),
  );

/**
 * Restores the most recent targets, and saves every later change. Returns a function that opens a
 * saved item's targets, or the defaults if it is given no item.
 */
export function autosaveTargets(app: App, store: LimitsStore): (item?: WorkItem) => boolean {
  let document = app.work.open();
  let isOpening = false;
  const open = (item?: WorkItem): boolean => {
    const limits = item
      ? parseTargetsFile(item.text)
      : { targets: KPI_TARGET_PRESETS.fintech, thresholds: DEFAULT_ALERT_THRESHOLDS };
    if (!limits) return false;
    document = app.work.open(item);
    isOpening = true;
    store.setState(limits);
    isOpening = false;
    setLastOpenedItem(app.storage, 'targets', document.id());
    return true;
  };
  const last = lastOpenedItem(app, 'targets');
  if (last) open(last);
  store.subscribe(({ targets, thresholds }, before) => {
    if (isOpening || (targets === before.targets && thresholds === before.thresholds)) return;
    // Choosing a preset replaces every target. If the user had custom targets, start a new saved
    // item, so that they are not overwritten.
    const isPresetChosen = Object.values(KPI_TARGET_PRESETS).includes(targets);
    if (isPresetChosen && !isPreset(before.targets)) document = app.work.open();
    const text = JSON.stringify({ version: 1, kind: 'targets', targets, thresholds }, null, 2);
    document.save({ kind: 'targets', title: '', text });
    setLastOpenedItem(app.storage, 'targets', document.id());
  });
  return open;
}
