import { Panel } from '../../kit/panel/panel.tsx';
import { linkTerms } from '../../kit/terms.tsx';
import { useLessonTextContext } from './kit.ts';
import type { LessonTextProps } from './kit.ts';
import './learn.css';

/** The first slide of a classroom talk. It defines C, A and P, and leaves the trade-off for the class to predict. */
export function IntroPanel() {
  const context = useLessonTextContext();
  return (
    context && (
      <Panel title={context.text.hall.intro}>
        <div className="learn-card learn-intro">
          <p>{context.text.hall.replicas}</p>
          <CapLetters textContext={context} />
          <p className="learn-choice">{context.text.hall.begin}</p>
        </div>
      </Panel>
    )
  );
}

export function CapLetters({ textContext }: LessonTextProps) {
  return linkTerms(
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
  return linkTerms(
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
