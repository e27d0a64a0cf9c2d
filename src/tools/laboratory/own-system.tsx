/** An experiment with user-chosen N, R and W: how soon after a write do reads return it? */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { MAX_CUSTOM_REPLICAS, customExperiment } from '../model.ts';
import type { CustomQuorumSystem } from '../model.ts';
import { CUSTOM_EXPERIMENT } from './state.ts';
import type { Laboratory } from './state.ts';
import type { LaboratoryMessages } from './text/en.ts';
import { Select } from '../../ui/kit/inputs.tsx';
import { FreshnessCurve } from './curve.tsx';
import { ExperimentResultsTable } from './results.tsx';
import { ExperimentRunControls } from './running.tsx';

const DEFAULT_SYSTEM: CustomQuorumSystem = { replicaCount: 3, read: 1, write: 1, disks: 'disk' };

const upTo = (most: number): readonly number[] => Array.from({ length: most }, (_, i) => i + 1);

export function CustomQuorumExperiment(props: {
  readonly text: LaboratoryMessages;
  readonly laboratory: Laboratory;
}) {
  const { text, laboratory } = props;
  const { own } = text;
  const [system, setSystem] = useState(DEFAULT_SYSTEM);
  const progress = useStore(
    laboratory.store,
    ({ progressById }) => progressById[CUSTOM_EXPERIMENT],
  );
  // Always measure on mount, because stored results may be for other parameters.
  useEffect(() => {
    laboratory.measure(DEFAULT_SYSTEM);
    return laboratory.stop;
  }, [laboratory]);
  const { published } = useMemo(() => customExperiment(system), [system]);
  const { replicaCount: replicas } = system;
  const change = (part: Partial<CustomQuorumSystem>) => {
    const next = { ...system, ...part };
    const { read, write } = next;
    const within = (asked: number): number => Math.min(asked, next.replicaCount);
    const chosen = { ...next, read: within(read), write: within(write) };
    setSystem(chosen);
    laboratory.measure(chosen);
  };
  const number = (field: 'replicaCount' | 'read' | 'write', most: number) => (
    <label className="field">
      {own[field]}
      <Select
        value={system[field]}
        options={upTo(most).map((n) => [n, String(n)])}
        onChange={(n) => change({ [field]: n })}
      />
    </label>
  );
  const measured = progress?.measured ?? [];
  return (
    <>
      <p>{own.text}</p>
      <div className="lab-fields">
        {number('replicaCount', MAX_CUSTOM_REPLICAS)}
        {number('write', replicas)}
        {number('read', replicas)}
        <label className="field">
          {own.disks}
          <Select
            value={system.disks}
            options={(['ssd', 'disk'] as const).map((kind) => [kind, own.kinds[kind]])}
            onChange={(disks) => change({ disks })}
          />
        </label>
      </div>
      <ExperimentRunControls
        text={text}
        laboratory={laboratory}
        id={CUSTOM_EXPERIMENT}
        onStart={() => laboratory.measure(system)}
      />
      <FreshnessCurve text={text} rows={published} measured={measured} />
      <ExperimentResultsTable text={text} title={own.title} rows={published} measured={measured} />
      <p className="second">{own.range}</p>
    </>
  );
}
