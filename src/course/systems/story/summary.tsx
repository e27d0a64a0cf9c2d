/**
 * The summary that follows a system's demos: the answer to its opening question, the full table of
 * results, and how the system relates to CAP.
 */
import { useState } from 'react';
import { chaptersOf } from '../../../engine/internal.ts';
import { fillReadingTemplate } from '../../../ui/text/readings.ts';
import { useMessages } from '../../../ui/kit/context.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { useBreakpoint } from '../../../ui/kit/use-breakpoint.ts';
import { DemoTable } from './demo-table.tsx';
import { useStory } from './use-story.ts';
import type { StoryProps } from './use-story.ts';
import { optionalDemosByChapter, isMainDemo, isFirstDemoOfChapter } from './story-order.ts';
import { LinkButton } from '../../../ui/kit/buttons.tsx';
import type { Demo } from '../../../engine/internal.ts';
import './summary.css';

export function SystemSummary({ text }: StoryProps) {
  const { story, system, current, chapter: last, watched, message } = useStory();
  const chapters = chaptersOf(system).filter(({ demos }) =>
    demos.some((demo) => isMainDemo(system, demo) || watched.has(demo.id)),
  );
  const further = optionalDemosByChapter(system);
  // On a wide screen, start with the last demo's chapter, because the map still shows that demo. On
  // a phone the map is hidden here, so start with the first chapter, which answers the opening
  // question.
  const [shown, setShown] = useState(
    useBreakpoint('compact')
      ? 0
      : Math.max(
          0,
          chapters.findIndex(({ id }) => id === last?.id),
        ),
  );
  const answer = fillReadingTemplate(
    useMessages(),
    message('answer') ?? '',
    system.readings,
    current!.plan.end.values,
  );
  const offerOf = ({ id, titleKey }: (typeof chapters)[number], first: Demo): string => {
    if (!isFirstDemoOfChapter(system, first)) return message(`demo.${first.id}`) ?? first.id;
    // If only one chapter is offered, there is room to label it with its question. The question is
    // more informative than the chapter's title.
    return (further.length === 1 && message(`chapter.${id}.question`)) || message(titleKey) || id;
  };
  const place = message('cap');
  return (
    <section className="story-summary" aria-label={text.summary}>
      {answer && <p className="story-answer">{linkGlossaryTerms(answer)}</p>}
      {chapters.length > 1 && (
        <fieldset className="story-chapters" aria-label={text.chapter}>
          {chapters.map(({ id, titleKey }, index) => (
            <button
              key={id}
              type="button"
              aria-pressed={index === shown}
              onClick={() => setShown(index)}
            >
              {message(titleKey) ?? id}
            </button>
          ))}
        </fieldset>
      )}
      <DemoTable text={text} chapter={chapters[shown]} />
      {place && (
        <div className="story-cap">
          <h3>{text.placeInCap}</h3>
          <p>{linkGlossaryTerms(place)}</p>
        </div>
      )}
      {further.length > 0 && (
        <p className="story-further">
          {text.further}{' '}
          {further.map(({ chapter, demos: [first] }) => (
            <LinkButton key={chapter.id} onClick={() => story.introduce(first!)}>
              {offerOf(chapter, first!)}
            </LinkButton>
          ))}
        </p>
      )}
    </section>
  );
}
