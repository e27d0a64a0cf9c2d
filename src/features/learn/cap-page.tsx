import { PageSection } from '../../kit/page.tsx';
import { BUILT_IN_NAMES } from '../../app/run/systems.ts';
import { LinkButton } from '../../kit/buttons.tsx';
import { useShell } from '../../kit/context.ts';
import { CapLetters } from '../../views/lessons/definitions.tsx';
import { useLessonTextContext } from '../../views/lessons/kit.ts';
import { openSystem } from '../../views/systems/open-system.ts';
import { LearnPage } from './learn-page.tsx';

export function CapPage() {
  const { app } = useShell();
  const context = useLessonTextContext();
  if (!context) return null;
  const { card: text } = context.text;
  return (
    <LearnPage title={text.title}>
      <PageSection title={text.properties}>
        <div className="learn-card">
          <CapLetters textContext={context} />
        </div>
      </PageSection>
      <PageSection title={text.theorem}>
        <p className="cap-theorem">{text.choice}</p>
        <dl className="page-cards">
          {text.terms.map(([term, definition]) => (
            <div key={term} className="page-card">
              <dt>{term}</dt>
              <dd>{definition}</dd>
            </div>
          ))}
        </dl>
      </PageSection>
      <PageSection title={text.mine}>
        <ol className="cap-questions">
          {text.ask.map((question) => (
            <li key={question}>{question}</li>
          ))}
        </ol>
      </PageSection>
      <PageSection title={text.who} hint={text.whoMeans}>
        <dl className="page-cards learn-chose">
          {Object.entries(text.chose).map(([system, [name, choice]]) => (
            <div key={system} className="page-card">
              <dt>
                {BUILT_IN_NAMES.includes(system) ? (
                  <LinkButton onClick={() => openSystem(app, system)}>{name}</LinkButton>
                ) : (
                  name
                )}
              </dt>
              <dd>{choice}</dd>
            </div>
          ))}
        </dl>
      </PageSection>
    </LearnPage>
  );
}
