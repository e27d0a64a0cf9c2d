import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Lesson, LessonDraft } from '../../../engine/index.ts';
import { LESSON_LIMITS } from '../../../engine/index.ts';
import { fragmentOf } from '../../../app/lesson/links.ts';
import { interventionGroups, makeLesson, subjectsOf } from '../state/maker.ts';
import type { InterventionGroup, MadeLesson, LessonSourceRun } from '../state/maker.ts';
import { loadProblems } from '../../../i18n/problems/load.ts';
import { problemText } from '../../../i18n/problems.ts';
import { useActions, useApp, useShell } from '../../../kit/context.ts';
import { useLazy } from '../../../kit/lazy.ts';
import { Panel } from '../../../kit/panel/panel.tsx';
import { saveFile } from '../../../kit/save-file.ts';
import { lessonActionText, titleOf, wantedText } from '../../../views/lessons/lesson-text.ts';
import { QuietButton } from '../../../kit/buttons.tsx';
import { Checkbox } from '../../../kit/inputs.tsx';
import { useLessonTextContext, useLessons } from '../../../views/lessons/kit.ts';
import type { LessonTextProps } from '../../../views/lessons/kit.ts';
import { LessonLink } from './lesson-link.tsx';
import { MakerInterventions } from './maker-interventions.tsx';
import { MakerTask, ReadingField, MakerTextField } from './maker-fields.tsx';
import type { LessonMakerProps } from './maker-fields.tsx';
import { demoOf } from '../state/draft-storage.ts';
import { inLesson } from '../../../app/player/guided.ts';
import '../../../views/lessons/learn.css';

export function MakerPanel() {
  const context = useLessonTextContext();
  const { store } = useShell().app;
  const { suspendPlayback } = useActions();
  // Snapshot the run when the panel opens; the lesson is built from the snapshot.
  const [sourceRun, setMaterial] = useState<LessonSourceRun>(() => store.getState());
  const isLesson = useApp(inLesson);
  useEffect(() => {
    suspendPlayback(true);
    return () => suspendPlayback(false);
  }, [suspendPlayback]);
  if (!context) return null;
  const { maker: text } = context.text;
  const isEmpty = sourceRun.run.interventions.length === 0;
  return (
    <Panel title={text.title}>
      {(isLesson || isEmpty) && <p>{isLesson ? text.inLesson : text.empty}</p>}
      {!isLesson && (
        <MakerInterventions textContext={context} sourceRun={sourceRun} onChange={setMaterial} />
      )}
      {!isLesson && !isEmpty && <Form textContext={context} sourceRun={sourceRun} />}
    </Panel>
  );
}

function Form({
  textContext,
  sourceRun,
}: LessonTextProps & { readonly sourceRun: LessonSourceRun }) {
  const { maker: text } = textContext.text;
  const { app } = useShell();
  const { openWorker } = useLessons().grader;
  const { language } = textContext;
  const demo = demoOf(app, sourceRun);
  const draft = useStore(demo.store);
  const [last, setLast] = useState<{ draft: LessonDraft; builtLesson: MadeLesson | null } | null>(
    null,
  );
  useEffect(() => {
    let isWanted = true;
    void makeLesson(openWorker, sourceRun, draft, language)
      .catch(() => null)
      .then((builtLesson) => isWanted && setLast({ draft, builtLesson }));
    return () => {
      isWanted = false;
    };
  }, [openWorker, sourceRun, draft, language]);
  const onChange = (fields: Partial<LessonDraft>): void => demo.save(sourceRun, fields);
  const makerProps = {
    textContext,
    sourceRun,
    draft,
    onChange,
    builtLesson: last?.builtLesson ?? null,
  };
  return (
    <>
      <MakerTextField
        label={text.name}
        value={draft.title}
        onChange={(title) => onChange({ title })}
      />
      <p className="second">{text.lead}</p>
      {interventionGroups(sourceRun.run).map((group, index) => (
        <StepFields key={group.at} {...makerProps} group={group} number={index + 1} />
      ))}
      <MakerTask {...makerProps} />
      <MakerTextField
        label={text.closing}
        value={draft.closing}
        onChange={(closing) => onChange({ closing })}
      />
      <h3>{text.share}</h3>
      <div aria-busy={last?.draft !== draft}>
        {last && <Outcome textContext={textContext} builtLesson={last.builtLesson} />}
      </div>
    </>
  );
}

function StepFields(
  props: LessonMakerProps & { readonly group: InterventionGroup; readonly number: number },
) {
  const { textContext, sourceRun, draft, onChange, builtLesson, group, number } = props;
  const { maker: text } = textContext.text;
  const { at } = group;
  const written = draft.acts[at] ?? { say: '', bet: null };
  const write = (update: Partial<typeof written>): void =>
    onChange({ acts: { ...draft.acts, [at]: { ...written, ...update } } });
  const { bet } = written;
  const name = `${number}. ${group.interventions.map((intervention) => lessonActionText(textContext, sourceRun.scenario, intervention)).join(' · ')}`;
  const subjects = subjectsOf(sourceRun, at);
  return (
    <section className="maker-act" aria-label={name}>
      <h3>{name}</h3>
      <MakerTextField
        label={text.sentence}
        value={written.say}
        onChange={(say) => write({ say })}
      />
      <Checkbox
        checked={bet !== null}
        onChange={() =>
          write({ bet: bet ? null : { reading: subjects[0]!, ask: '', replies: {} } })
        }
      >
        {text.askBefore}
      </Checkbox>
      {bet && (
        <div className="maker-inner">
          <ReadingField
            textContext={textContext}
            label={text.about}
            names={subjects}
            value={bet.reading}
            onChange={(reading) => write({ bet: { ...bet, reading, replies: {} } })}
          />
          <MakerTextField
            label={text.question}
            value={bet.ask}
            onChange={(ask) => write({ bet: { ...bet, ask } })}
          />
          <p className="second">{text.options}</p>
          {builtLesson?.options[at]?.map(({ condition, id, isRight }) => {
            const option = wantedText(textContext, condition);
            return (
              <div key={id}>
                {isRight && (
                  <p>
                    <b>{text.isRight({ option })}</b>
                  </p>
                )}
                <MakerTextField
                  label={isRight ? text.why : text.reply({ option })}
                  value={bet.replies[id] ?? ''}
                  onChange={(reply) =>
                    write({ bet: { ...bet, replies: { ...bet.replies, [id]: reply } } })
                  }
                />
              </div>
            );
          })}
        </div>
      )}
    </section>
  );
}

function Outcome({
  textContext,
  builtLesson,
}: LessonTextProps & { readonly builtLesson: MadeLesson | null }) {
  const { maker: text, lesson } = textContext.text;
  const problems = useLazy(builtLesson?.lesson.ok === false ? loadProblems : null);
  if (!builtLesson) return <p role="alert">{lesson.failed}</p>;
  if (builtLesson.exerciseStatus !== 'sound')
    return <p role="alert">{text[builtLesson.exerciseStatus]}</p>;
  if (builtLesson.lesson.ok)
    return <Ready textContext={textContext} lesson={builtLesson.lesson.value} />;
  const { problem } = builtLesson.lesson;
  return (
    <p role="alert">
      {problem.kind === 'too-large'
        ? text.tooMany({ maxSteps: LESSON_LIMITS.steps, maxActions: LESSON_LIMITS.acts })
        : problems && problemText(problems, { ...problem, field: problem.path })}
    </p>
  );
}

function Ready({ textContext, lesson }: LessonTextProps & { readonly lesson: Lesson }) {
  const { maker: text } = textContext.text;
  const lessons = useLessons();
  const fragment = fragmentOf({ lesson, stepIndex: 0 });
  const save = (): void =>
    saveFile(
      'lesson.json',
      new Blob([JSON.stringify(lesson, null, 2)], { type: 'application/json' }),
    );
  return (
    <>
      {fragment === '' && <p>{text.tooLong}</p>}
      <LessonLink fragment={fragment} title={titleOf(textContext, lesson)} />
      <div className="panel-buttons learn-buttons">
        <QuietButton onClick={() => lessons.start({ lesson, stepIndex: 0 })}>
          {text.tryIt}
        </QuietButton>
        <QuietButton onClick={save}>{text.save}</QuietButton>
      </div>
    </>
  );
}
