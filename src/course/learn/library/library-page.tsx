/**
 * The library page, which lists all learning material outside the course. Each installed feature
 * contributes entries through its `loadLearnEntries` function.
 */
import { hasPanel } from '../../../app/state/panels.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { LEARN_ENTRY_KINDS } from '../../../ui/kit/search-entry.ts';
import type { LearnEntry } from '../../../ui/kit/search-entry.ts';
import { QuietButton } from '../../../ui/kit/buttons.tsx';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import type { ChunkLoader } from '../../../ui/kit/lazy.ts';
import { installedFeatures, panelTitle } from '../../../ui/kit/registry.ts';
import type { CourseMessages } from '../../path/text/en.ts';
import { loadCourseText } from '../../path/text/load.ts';
import { useLessonTextContext } from '../../lesson/views/kit.ts';
import { GoalStatusIcon } from '../../lesson/views/tick.tsx';
import { LearnPageLayout } from '../learn-page.tsx';
import { SearchField } from '../search-field.tsx';
import { OpenLessonFileButton } from './lesson-file.tsx';
import '../course/course.css';

const loadEntries: ChunkLoader<LearnEntry[]> = async (language) => {
  const all = installedFeatures().map(
    async (feature) => (await feature.loadLearnEntries?.(language)) ?? [],
  );
  return (await Promise.all(all)).flat();
};

export function LibraryPage() {
  const textContext = useLessonTextContext();
  const { app, language } = useShell();
  const { actions } = app;
  const text = usePanelChunk(loadCourseText);
  const entries = usePanelChunk(loadEntries);
  if (!textContext || !text || !entries) return null;
  const { menu } = textContext.text;
  // Add an entry to the browser's history first. The opening demo replaces the current run, and
  // Back must be able to restore that run.
  const inNewEntry = (start: () => void) => () => {
    actions.pushHistoryEntry();
    start();
  };
  return (
    <LearnPageLayout title={panelTitle('library', language)}>
      <div className="learn course-lists">
        <SearchField prompt={text.search} />
        {LEARN_ENTRY_KINDS.map((kind) => (
          <Shelf
            key={kind}
            kind={kind}
            text={text}
            entries={entries.filter((entry) => entry.kind === kind)}
          />
        ))}
      </div>
      <div className="panel-buttons learn-buttons">
        {hasPanel('code') && (
          <QuietButton onClick={() => actions.openPanel('code')}>
            {panelTitle('code', language)}
          </QuietButton>
        )}
        <QuietButton onClick={inNewEntry(actions.startOpening)}>{menu.replay}</QuietButton>
        <QuietButton onClick={inNewEntry(actions.startOpeningHopByHop)}>{menu.hops}</QuietButton>
        <OpenLessonFileButton textContext={textContext} />
      </div>
    </LearnPageLayout>
  );
}

interface ListProps {
  readonly text: CourseMessages;
  readonly entries: readonly LearnEntry[];
}

/** Shows the library entries of one kind, in a collapsible section. */
function Shelf({ kind, text, entries }: ListProps & Pick<LearnEntry, 'kind'>) {
  if (entries.length === 0) return null;
  const topics = new Set(entries.flatMap(({ topic }) => topic ?? []));
  const [title, hint] = text.lists[kind];
  return (
    <details data-kind={kind}>
      <summary>
        <span>
          <b>{title}</b> <small>{hint}</small>
        </span>{' '}
        <small>{entries.length}</small>
        <ToolIcon kind="down" />
      </summary>
      <Entries text={text} entries={entries.filter(({ topic }) => !topic)} />
      {[...topics].map((topic) => {
        const inTopic = entries.filter((entry) => entry.topic === topic);
        return (
          <details key={topic}>
            <summary>
              <span>{topic}</span> <small>{inTopic.length}</small>
              <ToolIcon kind="down" />
            </summary>
            <Entries text={text} entries={inTopic} />
          </details>
        );
      })}
    </details>
  );
}

function Entries({ text, entries }: ListProps) {
  const shell = useShell();
  if (entries.length === 0) return null;
  return (
    <div className="course-list-entries">
      {entries.map(({ id, title, hint, isDone, open }) => (
        <button key={id} type="button" className="course-item" onClick={() => open(shell)}>
          {isDone?.(shell.app) && <GoalStatusIcon status="met" label={text.done} />}
          <span>
            {title} {hint && <small>{hint}</small>}
          </span>
        </button>
      ))}
    </div>
  );
}
