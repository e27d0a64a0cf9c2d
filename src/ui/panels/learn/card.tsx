import { BUILT_IN_NAMES } from '../../../store/run/systems.ts';
import { useShell } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { linkTerms } from '../../base/terms.tsx';
import { LinkButton } from '../../base/buttons.tsx';
import { openSystem } from '../systems/open-system.ts';
import { useLessonTextContext } from './kit.ts';
import type { LessonTextProps } from './kit.ts';

export function CardPanel() {
  const context = useLessonTextContext();
  return (
    context && (
      <Panel title={context.says.card.title}>
        <Card tongue={context} />
      </Panel>
    )
  );
}

/** The first slide of a classroom talk. It defines C, A and P, and leaves the trade-off for the class to predict. */
export function IntroPanel() {
  const context = useLessonTextContext();
  return (
    context && (
      <Panel title={context.says.hall.intro}>
        <div className="learn-card learn-intro">
          <p>{context.says.hall.replicas}</p>
          <CapLetters tongue={context} />
          <p className="learn-choice">{context.says.hall.begin}</p>
        </div>
      </Panel>
    )
  );
}

export function CapLetters({ tongue: context }: LessonTextProps) {
  return linkTerms(
    <dl className="learn-letters">
      {Object.entries(context.says.card.letters).map(([letter, [word, means]]) => (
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

function Card({ tongue: context }: LessonTextProps) {
  const { app } = useShell();
  const { card: text } = context.says;
  return linkTerms(
    <div className="learn-card">
      <CapLetters tongue={context} />
      <p className="learn-choice">{text.choice}</p>
      <TermList terms={text.terms} />
      <h3>{text.mine}</h3>
      <ol>
        {text.ask.map((question) => (
          <li key={question}>{question}</li>
        ))}
      </ol>
      <h3>{text.who}</h3>
      <p className="second">{text.whoMeans}</p>
      <dl className="learn-chose">
        {Object.entries(text.chose).map(([system, [name, chose]]) => (
          <div key={system}>
            <dt>
              {BUILT_IN_NAMES.includes(system) ? (
                <LinkButton onClick={() => openSystem(app, system)}>{name}</LinkButton>
              ) : (
                name
              )}
            </dt>
            <dd>{chose}</dd>
          </div>
        ))}
      </dl>
    </div>,
  );
}
