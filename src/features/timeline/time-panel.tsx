import { useMemo, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { branchTree } from '../../app/run/branch-tree.ts';
import { currentMode } from '../../app/run/main-service.ts';
import { exactMoment, moment, wholeSeconds } from '../../i18n/format.ts';
import { Panel } from '../../kit/panel/panel.tsx';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import { PolicyChanges } from './policy-changes.tsx';
import { PolicyChart } from '../../views/policy/policy-chart.tsx';
import { BranchComparison } from './comparison.tsx';
import { BranchTree } from './branch-tree.tsx';
import { TimelineInterventions } from './intervention-list.tsx';
import {
  TimeWords,
  loadCatalogues,
  useTimelineText,
  useCreateTimelineText,
} from '../../wording/time-kit.ts';
import type { Catalogues } from '../../wording/time-kit.ts';
import { LinkButton, QuietButton } from '../../kit/buttons.tsx';
import {
  interventionTimes,
  evenScale,
  foldedScale,
  timelineSpan,
} from '../../views/timeline/scale.ts';
import type { Scale } from '../../views/timeline/scale.ts';
import { TimeSlider } from '../../views/timeline/slider.tsx';
import { StepRows } from './step-rows.tsx';
import { useStepText } from '../../views/timeline/use-step-text.ts';
import '../../views/timeline/timeline.css';

export function TimePanel() {
  const catalogues = usePanelChunk(loadCatalogues);
  return catalogues && <TimelineWithMessages catalogues={catalogues} />;
}

function TimelineWithMessages({ catalogues }: { readonly catalogues: Catalogues }) {
  return (
    <TimeWords value={useCreateTimelineText(catalogues)}>
      <Timeline />
    </TimeWords>
  );
}

function Timeline() {
  const { says: text } = useTimelineText();
  const [run, frontier, branches] = useApp(
    useShallow((state) => [state.run, state.frontier, state.branches]),
  );
  const futures = useMemo(() => branchTree(run, frontier, branches), [run, frontier, branches]);
  const span = timelineSpan(Math.max(...futures.map(({ until }) => until)));
  const moments = useApp(useShallow(interventionTimes));
  const hasPolicy = useApp(({ slice }) => slice.policyChanges !== undefined);
  const [folding, setFolding] = useState(true);
  const folded = useMemo(() => foldedScale(span, moments), [span, moments]);
  const even = useMemo(() => evenScale(span), [span]);
  const scale = folding && moments.length > 0 ? folded : even;
  return (
    <Panel title={text.title}>
      <Now />
      <div className="time-picture">
        <TimeSlider says={text} scale={scale} className="time-tall" />
        <Ticks scale={scale} />
        {moments.length > 0 && (
          <label className="time-folding">
            <input
              type="checkbox"
              checked={folding}
              onChange={({ target }) => setFolding(target.checked)}
            />
            {text.fold}
          </label>
        )}
        <StepRows scale={scale} />
        {hasPolicy && <PolicyChart from={0} x={scale.x} />}
        <BranchTree futures={futures} scale={scale} />
      </div>
      <PolicyChanges />
      <BranchComparison futures={futures} />
      <TimelineInterventions />
      <StartAgain />
    </Panel>
  );
}

function StartAgain() {
  const { bar } = useMessages();
  const { openPanel, startAgain } = useActions();
  const restart = (): void => {
    openPanel(null);
    startAgain();
  };
  return (
    <div className="panel-buttons">
      <QuietButton onClick={restart}>{bar.again}</QuietButton>
    </div>
  );
}

function Ticks({ scale: { ticks } }: { readonly scale: Scale }) {
  const whole = ticks.every(({ time }) => time % 1_000_000 === 0);
  return (
    <div className="time-ticks" aria-hidden="true">
      {ticks.map(({ x, time }) => (
        <span
          key={time}
          data-end={x === 0 ? 'first' : x === 100 ? 'last' : undefined}
          style={{ left: `${x}%` }}
        >
          {whole ? wholeSeconds(time) : moment(time)}
        </span>
      ))}
    </div>
  );
}

function Now() {
  const context = useTimelineText();
  const { says: text } = context;
  const { look } = useActions();
  const words = useMessages();
  const stepText = useStepText(context);
  const [playhead, frontier, cameFrom, first] = useApp(
    useShallow((state) => [
      state.playhead,
      state.frontier,
      state.cameFrom,
      state.comparedRuns.length > 0 ? currentMode(state) : null,
    ]),
  );
  return (
    <div className="time-now">
      {first !== null && <p>{text.ofFirst({ rule: words.rules[first].term })}</p>}
      <b>{exactMoment(playhead)}</b>
      {cameFrom !== null && cameFrom > playhead && (
        <LinkButton onClick={() => look(cameFrom)}>{text.returnTo({ at: cameFrom })}</LinkButton>
      )}
      <output>
        <span className="sr-only">{exactMoment(playhead)} </span>
        {stepText ?? (playhead < frontier ? text.past : text.edge)}
      </output>
    </div>
  );
}
