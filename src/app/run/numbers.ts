import { resolveScenario } from '../../engine/internal.ts';
import type { Run } from '../../engine/internal.ts';
import { levelsOf } from '../../worker/shared/groups.ts';
import { mainServiceOf } from './main-service.ts';

export interface TunableValues {
  readonly levels: ReturnType<typeof levelsOf>;
  readonly customers: number;
}

/** Caches `tunableValues`, which every timeline update needs. Runs are immutable, so an entry never goes stale. */
const known = new WeakMap<Run, TunableValues>();

/** The run's quorum settings for Tunable mode, cached per run. Null if its scenario is invalid. */
export function tunableValues(run: Run): TunableValues | null {
  const cached = known.get(run);
  if (cached) return cached;
  const resolved = resolveScenario(run);
  if (!resolved.ok) return null;
  const { value } = resolved;
  const levels = levelsOf(value, mainServiceOf(value).settings.mode);
  const numbers = { levels, customers: value.crowd?.size ?? 0 };
  known.set(run, numbers);
  return numbers;
}
