import type { ReactNode } from 'react';
import type { RequestFilter } from '../../../engine/internal.ts';
import { loadCap } from '../../../i18n/catalogues.ts';
import type { CapMessages } from '../../../i18n/cap/en.ts';
import type { RunSummary } from '../../../store/state/state.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { useActions, useMessages } from '../../base/context.ts';
import { usePanelChunk } from '../../base/lazy.ts';
import { linkTerms } from '../../base/terms.tsx';
import { sideName } from '../../text/sides.ts';
import { NumberButton } from '../../base/buttons.tsx';
import { useThrottledRun } from '../meters/use-throttled-run.ts';
import './cap-panel.css';

/** The modes that are named after the CAP properties they preserve during a partition. */
const LETTERED = ['cp', 'ap'] as const;

export function CapPanel() {
  const text = usePanelChunk(loadCap);
  return text && <Cap says={text} />;
}

function Cap({ says: text }: { readonly says: CapMessages }) {
  const words = useMessages();
  const { scenario, slice } = useThrottledRun();
  const { consistency, availability, partition } = text;
  const { declined, failed } = words.outcome;
  const sides = slice.groups.map(({ name }) => sideName(words, scenario, [name]));
  return (
    <Panel title={text.title}>
      <dl className="cap-words">
        <Word
          letter="C"
          {...consistency}
          run={text.run}
          shown={<ConsistencyEvidence says={text} slice={slice} />}
        />
        <Word
          letter="A"
          {...availability}
          also={availability.also({ declined, failed })}
          run={text.run}
          shown={<AvailabilityEvidence says={text} slice={slice} />}
        />
        <Word
          letter="P"
          {...partition}
          run={text.run}
          shown={sides.length > 1 ? text.parts({ sides }) : text.whole}
        />
      </dl>
      <p>{text.choice}</p>
      <dl className="cap-rules">
        {LETTERED.map((mode) => (
          <div key={mode}>
            <dt>{words.rules[mode].term}</dt>
            <dd>{text.gives[mode]}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}

function Word(props: {
  readonly letter: string;
  readonly term: string;
  readonly says: string;
  readonly also: string;
  readonly run: string;
  readonly shown: ReactNode;
}) {
  return linkTerms(
    <div>
      <dt>
        <b aria-hidden="true">{props.letter}</b> {props.term}
      </dt>
      <dd>{props.says}</dd>
      <dd className="second">{props.also}</dd>
      <dd className="cap-run">
        {props.run} {props.shown}
      </dd>
    </div>,
  );
}

interface EvidenceProps {
  readonly says: CapMessages;
  readonly slice: RunSummary;
}

function RunFigure({ figure, children }: RequestFilter & { readonly children: string }) {
  const { openRequests } = useActions();
  return (
    <NumberButton onClick={() => openRequests({ figure, wholeRun: true })}>{children}</NumberButton>
  );
}

function ConsistencyEvidence({ says: text, slice }: EvidenceProps) {
  const { anomalies, availability, correct, verdict } = slice.wholeRun;
  if (anomalies > 0)
    return (
      <RunFigure figure="anomalies">
        {text.contradict({ bad: anomalies, of: availability.answered })}
      </RunFigure>
    );
  if (verdict === 'linearizable')
    return <RunFigure figure="correct">{text.fits({ of: correct })}</RunFigure>;
  return verdict === 'noAnswers' ? text.noAnswers : text.notKnown;
}

/** Shows availability as CAP defines it: every request to a running replica must be answered, even in a partition. */
function AvailabilityEvidence({ says: text, slice }: EvidenceProps) {
  const { answered, closed } = slice.wholeRun.availability;
  const n = closed - answered;
  if (closed === 0) return text.notAsked;
  return (
    <RunFigure figure="availability">
      {n === 0 ? text.answered({ of: closed }) : text.unanswered({ n, of: closed })}
    </RunFigure>
  );
}
