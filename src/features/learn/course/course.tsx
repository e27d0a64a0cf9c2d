/** The course: the way on, and every chapter with what is done of it. */
import { useState } from 'react';
import {
  CHAPTERS,
  PATH,
  chapterIn,
  chapterNumberOf,
  indexOnPath,
  nameOf,
} from '../../../content/chapters.ts';
import type { CourseChapter, CourseItem } from '../../../content/chapters.ts';
import { isFinished, nextItem, placeIn } from '../../../app/lesson/course/marks.ts';
import { openItem } from '../../../app/lesson/course/navigation.ts';
import { builtInLesson } from '../../../app/lesson/talks.ts';
import { loadText } from '../../../content/systems/load-text.ts';
import { loadShare } from '../../../i18n/share/load.ts';
import { LinkButton } from '../../../kit/buttons.tsx';
import { useShell } from '../../../kit/context.ts';
import { ToolIcon } from '../../../kit/icons/icons.tsx';
import { useLazy } from '../../../kit/lazy.ts';
import type { Load } from '../../../kit/lazy.ts';
import type { CourseMessages } from '../../../views/course/text/en.ts';
import { useLessons } from '../../../views/lessons/kit.ts';
import type { LessonTextProps } from '../../../views/lessons/kit.ts';
import { titleOf } from '../../../views/lessons/lesson-text.ts';
import { ShareLink } from '../../../views/share/share-link.tsx';
import { Tick } from '../../../views/lessons/tick.tsx';
import '../../../views/share/share.css';
import './course.css';

/** Estimates, at half a minute for each screen. */
const MINUTES = { lesson: 4, scene: 2, system: 4, databases: 3, practice: 3, interview: 12 };

const loadSystemNames: Load<Record<string, string | undefined>> = async (language) => {
  const systems = PATH.filter(({ kind }) => kind === 'system');
  const names = systems.map(async ({ id }) => [id, (await loadText(id, language))['name']]);
  return Object.fromEntries(await Promise.all(names));
};

export function Course({ text, textContext }: LessonTextProps & { readonly text: CourseMessages }) {
  const { app } = useShell();
  const systemNames = useLazy(loadSystemNames);
  const titleOfItem = ({ kind, id }: CourseItem): string => {
    if (kind === 'system') return systemNames?.[id] ?? '…';
    if (kind === 'databases') return text.databases;
    if (kind === 'practice') return text.questions;
    return kind === 'interview' ? text.interview : titleOf(textContext, builtInLesson(id)!);
  };
  const linked = chapterIn(location.search, 'learn');
  const next =
    linked?.items.find((item) => !isFinished(app.storage, item)) ?? nextItem(app.storage);
  const current = next && CHAPTERS[chapterNumberOf(next) - 1];
  const done = PATH.filter((item) => isFinished(app.storage, item)).length;
  const hasBegun = !next || done > 0 || placeIn(app.storage, next) > 0;
  return (
    <div className="course">
      <div className="course-start">
        <button
          type="button"
          className="course-continue"
          onClick={() => (next ? openItem(app, next) : app.actions.openPanel('practice'))}
        >
          <span>
            {next
              ? `${hasBegun ? text.resume : text.start} · ${text.minutes({ minutes: MINUTES[next.kind] })}`
              : text.complete}
          </span>{' '}
          <b>
            {next ? titleOfItem(next) : text.keepPractising}
            <ToolIcon kind="onward" />
          </b>
          <i style={{ backgroundSize: `${(100 * done) / PATH.length}%` }} />{' '}
          <span className="sr-only">{text.progress({ done, total: PATH.length })}</span>
        </button>
        <LinkButton onClick={() => app.actions.openPanel('interview')}>
          {text.toInterview}
        </LinkButton>
      </div>
      <ol aria-label={text.title}>
        {CHAPTERS.map((chapter) => (
          <li key={chapter.id} aria-current={chapter === current ? 'step' : undefined}>
            <Chapter
              {...{ text, chapter, next, titleOfItem }}
              isOpen={chapter === (linked ?? current)}
            />
          </li>
        ))}
      </ol>
    </div>
  );
}

function Chapter(props: {
  readonly text: CourseMessages;
  readonly chapter: CourseChapter;
  readonly next: CourseItem | undefined;
  readonly isOpen: boolean;
  readonly titleOfItem: (item: CourseItem) => string;
}) {
  const { text, chapter } = props;
  const { app } = useShell();
  const { finished } = useLessons();
  const [isShared, setShared] = useState(false);
  const share = useLazy(isShared ? loadShare : null);
  const number = CHAPTERS.indexOf(chapter) + 1;
  const title = text.chapters[chapter.id][0]!;
  const isDone = (item: CourseItem) => isFinished(app.storage, item);
  const [done, total] = [chapter.items.filter(isDone).length, chapter.items.length];
  const isUnsolved = (item: CourseItem) =>
    item.kind === 'lesson' && isDone(item) && !finished.isSolved(builtInLesson(item.id)!);
  return (
    <details open={props.isOpen}>
      <summary>
        {done === total ? (
          <Tick status="met" label={text.done} />
        ) : (
          <span className="course-number">{number}</span>
        )}{' '}
        <b>{title}</b>{' '}
        {done > 0 && done < total && (
          <small>
            {done}/{total}
          </small>
        )}
        <ToolIcon kind="down" />
      </summary>
      <div className="course-items">
        {[...chapter.items, ...chapter.optional].map((item) => (
          <button
            key={nameOf(item)}
            type="button"
            className="course-item"
            aria-current={item === props.next ? 'step' : undefined}
            onClick={() => openItem(app, item)}
          >
            {isDone(item) && <Tick status="met" label={text.done} />}
            <span>
              <small>
                {text.kinds[item.kind]}
                {indexOnPath(item) < 0 && ` · ${text.optional}`}
                {isUnsolved(item) && ` · ${text.unsolved}`}
              </small>{' '}
              {props.titleOfItem(item)}
            </span>
          </button>
        ))}
        <LinkButton aria-expanded={isShared} onClick={() => setShared(!isShared)}>
          {text.link}
        </LinkButton>
        {isShared && share && (
          <ShareLink text={share} query={`?learn=chapter-${number}`} fragment="" title={title} />
        )}
      </div>
    </details>
  );
}
