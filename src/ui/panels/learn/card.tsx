/** C, A and P on one card: a panel, and the back of the handout. */
import { SYSTEMS } from '../../../store/run/systems.ts';
import { useShell } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { linkTerms } from '../../base/terms.tsx';
import { openSystem } from '../systems/open-system.ts';
import { useLessonTongue } from './kit.ts';
import type { Spoken } from './kit.ts';

export function CardPanel() {
  const tongue = useLessonTongue();
  const { app } = useShell();
  return (
    tongue && (
      <Panel title={tongue.says.card.title}>
        <Card tongue={tongue} open={(system) => openSystem(app, system)} />
      </Panel>
    )
  );
}

/** `open`: of the systems that it names, those that are built in lead to their runs. */
export function Card({ tongue, open }: Spoken & { readonly open?: (system: string) => void }) {
  const { card: says } = tongue.says;
  return linkTerms(
    <div className="learn-card">
      <dl className="learn-letters">
        {Object.entries(says.letters).map(([letter, [word, means]]) => (
          <div key={letter}>
            <dt>
              <b>{letter}</b> {word}
            </dt>
            <dd>{means}</dd>
          </div>
        ))}
      </dl>
      <p className="learn-choice">{says.choice}</p>
      <p>{says.not}</p>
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
              {open && SYSTEMS.includes(system) ? (
                <button type="button" className="link" onClick={() => open(system)}>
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
