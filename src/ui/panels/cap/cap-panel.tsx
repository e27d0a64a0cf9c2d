/** What C, A and P mean, each beside what the run on screen shows of it. */
import type { ReactNode } from 'react';
import { loadCap } from '../../../words/load-cap.ts';
import type { CapMessages } from '../../../words/load-cap.ts';
import { markedIds } from '../../../store/run/marked.ts';
import type { Slice } from '../../../store/state/state.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { linkTerms } from '../../base/terms.tsx';
import { answersOf } from '../../told/evidence.ts';
import { sideName } from '../../told/sides.ts';
import { Behind } from '../meters/behind.tsx';
import { useDrawer } from '../meters/use-drawer.ts';
import './cap-panel.css';

/** The rules that are called by what they keep while the network is cut. */
const LETTERED = ['cp', 'ap'] as const;

export function CapPanel() {
  const says = usePanelPart(loadCap);
  return says && <Cap says={says} />;
}

function Cap({ says }: { readonly says: CapMessages }) {
  const words = useWords();
  const { scenario, slice } = useDrawer();
  const { consistency, availability, partition } = says;
  const { declined, failed } = words.outcome;
  const sides = slice.groups.map(({ name }) => sideName(words, scenario, [name]));
  return (
    <Panel title={says.title}>
      <dl className="cap-words">
        <Word
          letter="C"
          {...consistency}
          run={says.run}
          shown={<Story says={says} slice={slice} />}
        />
        <Word
          letter="A"
          {...availability}
          also={availability.also({ declined, failed })}
          run={says.run}
          shown={<Answered says={says} slice={slice} />}
        />
        <Word
          letter="P"
          {...partition}
          run={says.run}
          shown={sides.length > 1 ? says.parts({ sides }) : says.whole}
        />
      </dl>
      <p>{says.choice}</p>
      <dl className="cap-rules">
        {LETTERED.map((mode) => (
          <div key={mode}>
            <dt>{words.rules[mode].term}</dt>
            <dd>{says.gives[mode]}</dd>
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

interface Seen {
  readonly says: CapMessages;
  readonly slice: Slice;
}

function Story({ says, slice }: Seen) {
  const answers = answersOf(slice.operations);
  const bad = slice.violations.map(({ blame }) => blame);
  if (bad.length > 0) {
    return (
      <Behind n={bad.length} ids={() => bad}>
        {says.contradict({ bad: bad.length, of: answers.length })}
      </Behind>
    );
  }
  if (slice.verdict === 'unknown') return says.notKnown;
  return (
    <Behind n={answers.length} ids={() => answers.map(({ id }) => id)} otherwise={says.noAnswers}>
      {says.fits({ of: answers.length })}
    </Behind>
  );
}

/** As the theorem counts: every running copy that was asked, however far it is cut off. */
function Answered({ says, slice }: Seen) {
  const { answered, closed } = slice.formal.total;
  const n = closed - answered;
  return (
    <Behind n={closed} ids={() => markedIds(slice, 'total')} otherwise={says.notAsked}>
      {n === 0 ? says.answered({ of: closed }) : says.unanswered({ n, of: closed })}
    </Behind>
  );
}
