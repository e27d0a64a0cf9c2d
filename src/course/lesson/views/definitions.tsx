import { segmentsOfTalk } from '../talks.ts';
import { Panel } from '../../../ui/kit/panel/panel.tsx';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { useLessonTextContext } from './kit.ts';
import type { LessonTextProps } from './kit.ts';
import './learn.css';

/** The first slide of a classroom talk. It defines C, A and P, and leaves the trade-off for the class to predict. */
export function IntroPanel() {
  const context = useLessonTextContext();
  return (
    context && (
      <Panel title={context.text.hall.intro}>
        <TalkIntro textContext={context} />
      </Panel>
    )
  );
}

export function TalkIntro({ textContext }: LessonTextProps) {
  return (
    <div className="learn-card learn-intro">
      <p>{textContext.text.hall.replicas}</p>
      <CapDefinitions textContext={textContext} />
      <p className="learn-choice">{textContext.text.hall.begin}</p>
    </div>
  );
}

/**
 * The closing slide of a classroom talk. It lists only the terms that a talk of this length has
 * covered.
 */
export function TalkSummary({
  textContext,
  minutes,
}: LessonTextProps & { readonly minutes: number }) {
  const { card } = textContext.text;
  const seen: Partial<Record<string, string[]>> = card.seen;
  const terms = segmentsOfTalk(minutes)
    .map(({ id }) => seen[id])
    .filter((term) => term !== undefined);
  return (
    <div className="learn-card learn-intro">
      <p className="learn-choice">{card.choice}</p>
      <TermList terms={terms} />
    </div>
  );
}

export function CapDefinitions({ textContext }: LessonTextProps) {
  return linkGlossaryTerms(
    <dl className="learn-letters">
      {Object.entries(textContext.text.card.letters).map(([letter, [word, means]]) => (
        <div key={letter}>
          <dt>
            <b>{letter}</b> {word}
          </dt>
          <dd>{means}</dd>
        </div>
      ))}
    </dl>,
  );
}

export function TermList({ terms }: { readonly terms: readonly (readonly string[])[] }) {
  return linkGlossaryTerms(
    <dl className="learn-terms">
      {terms.map(([term, definition]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd>{definition}</dd>
        </div>
      ))}
    </dl>,
  );
}
