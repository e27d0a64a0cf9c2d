/** C, A and P on one card, and its parts, which the start of a talk and the handout show too. */
import { SYSTEMS } from '../../../store/run/systems.ts';
import { useShell } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { linkTerms } from '../../base/terms.tsx';
import { openSystem } from '../systems/open-system.ts';
import { useLessonTongue } from './kit.ts';
import type { Spoken } from './kit.ts';

export function CardPanel() {
  const tongue = useLessonTongue();
  return (
    tongue && (
      <Panel title={tongue.says.card.title}>
        <Card tongue={tongue} />
      </Panel>
    )
  );
}

/** The first slide of a talk. It leaves the trade-off out: that is what the class bets on. */
export function IntroPanel() {
  const tongue = useLessonTongue();
  return (
    tongue && (
      <Panel title={tongue.says.hall.intro}>
        <div className="learn-card learn-intro">
          <p>{tongue.says.hall.replicas}</p>
          <Letters tongue={tongue} />
          <p className="learn-choice">{tongue.says.hall.begin}</p>
        </div>
      </Panel>
    )
  );
}

export function Letters({ tongue }: Spoken) {
  return linkTerms(
    <dl className="learn-letters">
      {Object.entries(tongue.says.card.letters).map(([letter, [word, means]]) => (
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

export function Terms({ terms }: { readonly terms: readonly (readonly string[])[] }) {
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

function Card({ tongue }: Spoken) {
  const { app } = useShell();
  const { card: says } = tongue.says;
  return linkTerms(
    <div className="learn-card">
      <Letters tongue={tongue} />
      <p className="learn-choice">{says.choice}</p>
      <Terms terms={says.terms} />
      <h3>{says.mine}</h3>
      <ol>
        {says.ask.map((question) => (
          <li key={question}>{question}</li>
        ))}
      </ol>
      <h3>{says.who}</h3>
      <p className="second">{says.whoMeans}</p>
      <dl className="learn-chose">
        {Object.entries(says.chose).map(([system, [name, chose]]) => (
          <div key={system}>
            <dt>
              {SYSTEMS.includes(system) ? (
                <button type="button" className="link" onClick={() => openSystem(app, system)}>
                  {name}
                </button>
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
