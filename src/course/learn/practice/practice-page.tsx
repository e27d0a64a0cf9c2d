import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { mumbai } from '../../../engine/internal.ts';
import { dueKinds, practiceRecordIn } from '../../lesson/practice-record.ts';
import { NUMBERED } from '../../lesson/talks.ts';
import { loadWords } from '../../../ui/text/load.ts';
import type { Language } from '../../../ui/text/load.ts';
import { loadShare } from '../../../ui/share/text/load.ts';
import { Button, LinkButton, QuietButton } from '../../../ui/kit/buttons.tsx';
import { Shell, useShell } from '../../../ui/kit/context.ts';
import type { PageContent } from '../../../ui/kit/feature.ts';
import { useLazy, usePanelChunk } from '../../../ui/kit/lazy.ts';
import { PageSection } from '../../../ui/kit/page.tsx';
import { drawnPlates } from '../../../ui/map/components/lazy-parts.tsx';
import { ShareLink } from '../../../ui/share/share-link.tsx';
import { LearnPage } from '../learn-page.tsx';
import { CP, reads } from './kinds/parts.ts';
import { useLessonsHad } from './lesson-link.tsx';
import { firstSceneOf } from './question.ts';
import { PEOPLE } from './scene.ts';
import type { Scene } from './scene.ts';
import { SceneView, usePlayback } from './scene-view.tsx';
import {
  KINDS,
  SET_SIZE,
  drawNumberedSet,
  drawQuestion,
  drawReachedSet,
  drawSet,
  newSetNumber,
  onTopic,
  setNumberIn,
} from './set.ts';
import type { Kind, QuestionRef } from './set.ts';
import { SittingView, Summary } from './sitting-view.tsx';
import { sittingOf } from './own-sitting.ts';
import type { PracticeMessages } from './text/en.ts';
import { loadPracticeText } from './text/load.ts';
import { chapterIn } from '../../content/chapters.ts';
import { requestedItem } from '../../path/open-item.ts';
import { ChapterQuestions } from './chapter-questions.tsx';
import '../../../ui/share/share.css';
import './practice.css';

const load = (language: Language) =>
  Promise.all([loadPracticeText(language), loadWords(language), drawnPlates.load()]);

const queryOf = (setNumber: unknown): string =>
  typeof setNumber === 'number' ? `?practice=${setNumber}` : '?practice';

export const shareContent = (): PageContent => ({
  kind: 'plain',
  link: { query: queryOf(setNumberIn(location.search)), fragment: '' },
});

export function PracticePage() {
  const [text, words] = usePanelChunk(load) ?? [];
  const { app, language, screen } = useShell();
  // Use the default texts here. The app's current texts have the units and names of whichever
  // system is open behind this page.
  const shell = useMemo(
    () => words && { app, language, screen, words },
    [app, language, screen, words],
  );
  return (
    text &&
    shell && (
      <Shell value={shell}>
        <Practice text={text} />
      </Shell>
    )
  );
}

function Practice({ text }: { readonly text: PracticeMessages }) {
  const { app } = useShell();
  // Render again when another course item is requested. Moving from one chapter's questions to
  // another's changes only the address, which would not trigger a render.
  useStore(requestedItem(app));
  const control = sittingOf(app);
  const { store, start, show } = control;
  const sitting = useStore(store);
  const lessonsHad = useLessonsHad();
  const chapter = chapterIn(location.search, 'practice');
  if (chapter) return <ChapterQuestions key={chapter.id} text={text} chapter={chapter} />;
  const isOver = sitting?.index === sitting?.questions.length;
  if (sitting?.isOnScreen && !isOver)
    return (
      <SittingView text={text} sitting={sitting} control={control} onLeave={() => show(false)} />
    );
  const due = dueKinds(app.storage);
  const dueCount = Math.min(SET_SIZE, KINDS.filter((kind) => due.includes(kind)).length);
  const linked = setNumberIn(location.search);
  const firstDue =
    typeof linked === 'number' ? undefined : KINDS.find((kind) => due.includes(kind));
  const record = practiceRecordIn(app.storage);
  const asMissed = (ref: QuestionRef) =>
    due.includes(ref.kind) ? onTopic(ref, record[ref.kind]?.topic) : ref;
  const startWhole = () => start(drawSet(newSetNumber(), due).map(asMissed), null);
  const startOwn = (): void => {
    const seed = newSetNumber();
    const missed = KINDS.filter((kind) => due.includes(kind)).map((kind) =>
      asMissed({ kind, seed }),
    );
    start(drawReachedSet(seed, missed, lessonsHad), null);
  };
  const isLimited = typeof linked !== 'number' && lessonsHad.length < NUMBERED.length;
  const startSet = (number: number) => start(drawNumberedSet(number), number);
  if (sitting?.isOnScreen)
    return (
      <LearnPage title={text.page.title}>
        <Summary text={text} sitting={sitting} onMore={startOwn} />
        <ForClass text={text} onTry={startSet} />
      </LearnPage>
    );
  const Start = isOver ? Button : QuietButton;
  return (
    <LearnPage title={text.page.title}>
      <div className="practice-start">
        <Example key={firstDue} text={text} kind={firstDue} />
        <div>
          <h3>{text.page.lead}</h3>
          {linked === 'damaged' && <p role="alert">{text.page.damaged}</p>}
          {typeof linked === 'number' ? (
            <p>{text.page.linked({ number: linked })}</p>
          ) : (
            dueCount > 0 && <p>{text.page.due({ count: dueCount })}</p>
          )}
          <div className="practice-buttons">
            {!isOver && <Button onClick={() => show(true)}>{text.page.resume}</Button>}
            <Start onClick={typeof linked === 'number' ? () => startSet(linked) : startOwn}>
              {text.page.start}
            </Start>
          </div>
          {isLimited && (
            <p>
              {text.page.reached}{' '}
              <LinkButton onClick={startWhole}>{text.page.wholeCourse}</LinkButton>
            </p>
          )}
        </div>
      </div>
      <ForClass text={text} onTry={startSet} />
      <PageSection title={text.page.interview} hint={text.page.interviewMeans}>
        <QuietButton onClick={() => app.actions.openPanel('interview')}>
          {text.page.toInterview}
        </QuietButton>
      </PageSection>
    </LearnPage>
  );
}

const ISLAND = mumbai.cuts[0]!;

/**
 * The default picture of the start page. It shows the partition from the app's opening demo, which
 * the learner has already seen.
 */
const EXAMPLE: Scene = {
  setting: CP,
  layout: {
    cut: ISLAND.fibres,
    sides: ISLAND.groups.map(({ hosts }) => hosts),
    hostOf: { asha: 'nariman-point', ravi: 'andheri' },
  },
  initial: 600,
  acts: PEOPLE.map(reads),
};

/**
 * Shows the picture on the start page. If the next set begins with a `kind` of question that the
 * learner missed, it shows an example of that kind.
 */
function Example({
  text,
  kind,
}: {
  readonly text: PracticeMessages;
  readonly kind: Kind | undefined;
}) {
  const [question] = useState(() => kind && drawQuestion({ kind, seed: 1 }));
  const scene = question ? firstSceneOf(question) : EXAMPLE;
  const playback = usePlayback((created) => created.ask(scene));
  return <SceneView text={text} playback={playback} scene={scene} open={question?.chooses} />;
}

function ForClass(props: {
  readonly text: PracticeMessages;
  readonly onTry: (setNumber: number) => void;
}) {
  const { page, end } = props.text;
  const [number, setNumber] = useState<number | null>(null);
  const share = useLazy(number === null ? null : loadShare);
  return (
    <PageSection title={page.forClass} hint={page.forClassMeans}>
      <div className="panel-buttons">
        <QuietButton onClick={() => (number ? props.onTry(number) : setNumber(newSetNumber()))}>
          {number ? page.tryIt : page.send}
        </QuietButton>
      </div>
      {number && share && (
        <ShareLink text={share} query={queryOf(number)} fragment="" title={end.set({ number })} />
      )}
    </PageSection>
  );
}
