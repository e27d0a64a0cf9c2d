/** Reruns experiments from published papers and compares the results. Only the expanded experiment runs. */
import { useEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { EXPERIMENTS } from '../model.ts';
import type { Experiment } from '../model.ts';
import { CUSTOM_EXPERIMENT, countMatchingResults, laboratoryOf } from './state.ts';
import type { Laboratory } from './state.ts';
import { loadLaboratoryText } from './text/load.ts';
import type { LaboratoryMessages } from './text/en.ts';
import { Panel } from '../../ui/kit/panel/panel.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { CustomQuorumExperiment } from './own-system.tsx';
import { ExperimentResultsTable } from './results.tsx';
import { ExperimentRunControls } from './running.tsx';
import './laboratory.css';

export function LaboratoryPanel() {
  const text = usePanelChunk(loadLaboratoryText);
  const { app } = useShell();
  const laboratory = laboratoryOf(app);
  const [open, setOpen] = useState<string | null>(null);
  useEffect(() => laboratory.stop, [laboratory]);
  if (!text) return null;
  const fold = (id: string) => ({
    open: open === id,
    onToggle: (isOpen: boolean) => setOpen((now) => (isOpen ? id : now === id ? null : now)),
  });
  return (
    <Panel title={text.title}>
      <div className="laboratory">
        <p>{text.lead}</p>
        {EXPERIMENTS.map((experiment) => (
          <Collapsible
            key={experiment.id}
            title={text.experiments[experiment.id]?.title ?? experiment.id}
            {...fold(experiment.id)}
          >
            <Repeated text={text} laboratory={laboratory} experiment={experiment} />
          </Collapsible>
        ))}
        <Collapsible title={text.own.title} {...fold(CUSTOM_EXPERIMENT)}>
          <CustomQuorumExperiment text={text} laboratory={laboratory} />
        </Collapsible>
      </div>
    </Panel>
  );
}

function Collapsible(props: {
  readonly title: string;
  readonly open: boolean;
  readonly onToggle: (open: boolean) => void;
  readonly children: ReactNode;
}) {
  const { open } = props;
  const place = useRef<HTMLDetailsElement>(null);
  // Scroll this section into view when it opens, since closing the previous section shifts the layout.
  useEffect(() => {
    if (open) place.current?.scrollIntoView({ block: 'start' });
  }, [open]);
  return (
    <details
      ref={place}
      className="panel-row"
      open={open}
      onToggle={(event) => props.onToggle(event.currentTarget.open)}
    >
      <summary>
        <b>{props.title}</b>
      </summary>
      {open && props.children}
    </details>
  );
}

function Repeated(props: {
  readonly text: LaboratoryMessages;
  readonly laboratory: Laboratory;
  readonly experiment: Experiment;
}) {
  const { text, laboratory, experiment } = props;
  const { id, source, published } = experiment;
  const progress = useStore(laboratory.store, ({ progressById }) => progressById[id]);
  useEffect(() => {
    const known = laboratory.store.getState().progressById[id];
    if (!known || known.runs < known.totalRuns) laboratory.measure(id);
    return laboratory.stop;
  }, [laboratory, id]);
  const description = text.experiments[id];
  return (
    <>
      <p>{description?.description}</p>
      <ExperimentRunControls
        text={text}
        laboratory={laboratory}
        id={id}
        onStart={() => laboratory.measure(id)}
      />
      <ExperimentResultsTable
        text={text}
        title={description?.title ?? id}
        rows={published}
        measured={progress?.measured ?? []}
      />
      {progress && progress.runs > 0 && (
        <p className="lab-fit">{text.fit(countMatchingResults(experiment, progress))}</p>
      )}
      {published.some(({ tolerance }) => tolerance > 0) && <p className="second">{text.legend}</p>}
      <p className="second">
        {text.source}: <cite>{source.paper}</cite>, {source.where}
      </p>
    </>
  );
}
