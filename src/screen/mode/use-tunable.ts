/** State and setters for the quorum panel. Changing a setting replays the run with the same interventions. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { presetChanges } from '../../app/run/presets.ts';
import type { QuorumPreset } from '../../app/run/presets.ts';
import {
  changeOf,
  levelChanges,
  replicaCountChanges,
  clientTimeoutChanges,
  resetOf,
  tunableOf,
} from '../../app/run/tunable.ts';
import type { ModeValues, Tunable } from '../../app/run/tunable.ts';
import type { ModeField } from '../../app/run/tuning.ts';
import { useActions, useApp } from '../../kit/context.ts';

export interface Tuner {
  readonly tunable: Tunable;
  readonly set: <F extends ModeField>(field: F, value: ModeValues[F]) => void;
  readonly setLevel: (field: 'read' | 'write', level: ModeValues['read']) => void;
  /** Sets the replication factor N. */
  readonly keep: (count: number) => void;
  readonly wait: (field: 'deadline' | 'retries', value: number) => void;
  readonly applyPreset: (preset: QuorumPreset) => void;
  readonly reset: () => void;
}

export function useTuner(): Tuner | null {
  const actions = useActions();
  const [run, parked, shown] = useApp(
    useShallow(({ run: now, parked: laid, scenario }) => [now, laid, scenario.shown]),
  );
  return useMemo(() => {
    const tunable = tunableOf(run, parked, shown);
    return (
      tunable && {
        tunable,
        set: (field, value) => actions.tune([changeOf(tunable, field, value)], tunable.rule),
        setLevel: (field, level) => actions.tune(levelChanges(tunable, field, level), tunable.rule),
        keep: (count) => actions.tune(replicaCountChanges(tunable, count), tunable.rule),
        wait: (field, value) => actions.tune(clientTimeoutChanges(tunable, field, value)),
        applyPreset: (preset) => actions.tune(presetChanges(tunable, preset), tunable.rule),
        reset: () => actions.tune(resetOf(tunable)),
      }
    );
  }, [run, parked, shown, actions]);
}
