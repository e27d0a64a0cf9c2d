import { hasPanel } from '../../app/state/panels.ts';
import { useShell } from '../../ui/kit/context.ts';
import { panelTitle } from '../../ui/kit/registry.ts';
import type { AskMessages } from './text/en.ts';

/** The ids of the reference pages that are offered before the suggested topics. */
const PAGES = ['databases', 'interview', 'glossary'];

/** Lists suggested topics as buttons. Choosing a topic searches for its label. */
export function SuggestedTopics(props: {
  readonly text: AskMessages;
  readonly onChoose: (topic: string) => void;
}) {
  const { app, language } = useShell();
  const { text } = props;
  return (
    <section aria-labelledby="ask-topics">
      <h3 id="ask-topics">{text.topicsTitle}</h3>
      <div className="ask-topics">
        {PAGES.filter(hasPanel).map((page) => (
          <button key={page} type="button" onClick={() => app.actions.openPanel(page)}>
            {panelTitle(page, language)}
          </button>
        ))}
        {text.topics.map((topic) => (
          <button key={topic} type="button" onClick={() => props.onChoose(topic)}>
            {topic}
          </button>
        ))}
      </div>
    </section>
  );
}
