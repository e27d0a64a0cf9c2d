/**
 * Adapts a run's other settings to its layout (the number of replicas in each place). The run keeps
 * the original settings, so they apply again in a layout that fits them.
 */
import type { Run, Scenario, Setting } from '../types.ts';
import { idsAbsentFromLayout } from './absent.ts';
import { REPLICAS_SETTING_PATH } from './maps.ts';

export const isReplicationFactorPath = (path: string): boolean =>
  /^services\.[^.]+\.dynamo\.(?:n|perRegion)$/.test(path);

const OF_ONE_MACHINE = /^(?:hosts|fibres|services\.[^.]+\.raft\.start)\.([^.]+)\./;

const NAMED_COUNTS = new Map<unknown, number>([
  ['TWO', 2],
  ['THREE', 3],
]);

/**
 * Returns the value of each of the run's settings, adjusted to the machines that `scenario` has. A
 * read or write quorum that exceeds the number of machines is lowered to that number.
 *
 * Null means that the setting is ignored. This happens to a setting for a machine that the layout
 * lacks, and to a replication factor that comes before the `replicas` setting in the list.
 */
export function settingValuesForLayout(scenario: Scenario, run: Run): (Setting['value'] | null)[] {
  const chosenAt = run.settings.findLastIndex(({ path }) => path === REPLICAS_SETTING_PATH);
  if (chosenAt < 0) return run.settings.map(({ value }) => value);
  const absent = idsAbsentFromLayout(scenario, run);
  const total = scenario.hosts.length;
  return run.settings.map(({ path, value }, at) => {
    if (at < chosenAt && isReplicationFactorPath(path)) return null;
    if (absent.includes(OF_ONE_MACHINE.exec(path)?.[1] ?? '')) return null;
    const count = typeof value === 'number' ? value : (NAMED_COUNTS.get(value) ?? 0);
    return /^services\.[^.]+\.(?:read|write)$/.test(path) && count > total ? total : value;
  });
}

/**
 * Returns the settings that the run's layout changes. In each, `applied` is the lowered value, or
 * null if the setting is ignored.
 */
export const settingsChangedByLayout = (scenario: Scenario, run: Run) =>
  settingValuesForLayout(scenario, run).flatMap((applied, at) =>
    applied === run.settings[at]!.value ? [] : { ...run.settings[at]!, applied },
  );
