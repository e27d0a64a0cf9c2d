/** A lesson made of the run on screen: a sentence under each act, bets, a task; then its link. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Lesson, LessonDraft } from '../../../engine/index.ts';
import { LESSON_LIMITS } from '../../../store/lesson/form.ts';
import { fragmentOf } from '../../../store/lesson/links.ts';
import { draftOf, handsOf, makeLesson, subjectsOf } from '../../../store/lesson/maker.ts';
import type { Hand, Made, Material } from '../../../store/lesson/maker.ts';
import { loadProblems } from '../../../words/load-problems.ts';
import { problemText } from '../../../words/problems.ts';
import { useActions, useApp, useShell } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { saveFile } from '../../base/save-file.ts';
import { deedText, titleOf, wantedText } from '../../told/lesson-text.ts';
import { useLessonTongue, usePlayer } from './kit.ts';
import type { Spoken } from './kit.ts';
import { LessonLink } from './lesson-link.tsx';
import { MakerActs } from './maker-acts.tsx';
import { MakerTask, ReadingField, TextField } from './maker-fields.tsx';
import type { Making } from './maker-fields.tsx';
import './learn.css';

export function MakerPanel() {
  const tongue = useLessonTongue();
  const { store } = useShell().app;
  const { holdFor } = useActions();
  // The lesson is of the run as it stands now.
  const [material, setMaterial] = useState<Material>(() => store.getState());
  const isLesson = useApp((state) => state.lesson !== null);
  useEffect(() => {
    holdFor(true);
    return () => holdFor(false);
  }, [holdFor]);
  if (!tongue) return null;
  const { maker: says } = tongue.says;
  const isEmpty = material.run.interventions.length === 0;
  return (
    <Panel title={says.title}>
      {(isLesson || isEmpty) && <p>{isLesson ? says.inLesson : says.empty}</p>}
      {!isLesson && <MakerActs tongue={tongue} material={material} onChange={setMaterial} />}
      {!isLesson && !isEmpty && <Form tongue={tongue} material={material} />}
    </Panel>
  );
}

function Form({ tongue, material }: Spoken & { readonly material: Material }) {
  const { maker: says } = tongue.says;
  const { app } = useShell();
  const { open } = usePlayer();
  const { language } = tongue;
  const kept = draftOf(app, material.run);
  const draft = useStore(kept);
  const [last, setLast] = useState<{ of: LessonDraft; made: Made | null } | null>(null);
  useEffect(() => {
    let isWanted = true;
    void makeLesson(open, material, draft, language)
      .catch(() => null)
      .then((made) => isWanted && setLast({ of: draft, made }));
    return () => {
      isWanted = false;
    };
  }, [open, material, draft, language]);
  const change = kept.setState;
  const making = { tongue, material, draft, change, made: last?.made ?? null };
  return (
    <>
      <TextField label={says.name} value={draft.title} onChange={(title) => change({ title })} />
      <p className="second">{says.lead}</p>
      {handsOf(material.run).map((hand, index) => (
        <Act key={hand.at} {...making} hand={hand} number={index + 1} />
      ))}
      <MakerTask {...making} />
      <TextField
        label={says.closing}
        value={draft.closing}
        onChange={(closing) => change({ closing })}
      />
      <h3>{says.share}</h3>
      <div aria-busy={last?.of !== draft}>
        {last && <Outcome tongue={tongue} made={last.made} />}
      </div>
    </>
  );
}

function Act(props: Making & { readonly hand: Hand; readonly number: number }) {
  const { tongue, material, draft, change, made, hand, number } = props;
  const { maker: says } = tongue.says;
  const { at } = hand;
  const written = draft.acts[at] ?? { say: '', bet: null };
  const write = (news: Partial<typeof written>): void =>
    change({ acts: { ...draft.acts, [at]: { ...written, ...news } } });
  const { bet } = written;
  const name = `${number}. ${hand.acts.map((act) => deedText(tongue, material.scenario, act)).join(' · ')}`;
  const subjects = subjectsOf(material, at);
  return (
    <section className="maker-act" aria-label={name}>
      <h3>{name}</h3>
      <TextField label={says.sentence} value={written.say} onChange={(say) => write({ say })} />
      <label className="choice">
        <input
          type="checkbox"
          checked={bet !== null}
          onChange={() =>
            write({ bet: bet ? null : { reading: subjects[0]!, ask: '', replies: {} } })
          }
        />
        {says.askBefore}
      </label>
      {bet && (
        <div className="maker-inner">
          <ReadingField
            tongue={tongue}
            label={says.about}
            names={subjects}
            value={bet.reading}
            onChange={(reading) => write({ bet: { ...bet, reading, replies: {} } })}
          />
          <TextField
            label={says.question}
            value={bet.ask}
            onChange={(ask) => write({ bet: { ...bet, ask } })}
          />
          <p className="second">{says.options}</p>
          {made?.options[at]?.map(({ condition, id, isRight }) => {
            const option = wantedText(tongue, condition);
            return (
              <div key={id}>
                {isRight && (
                  <p>
                    <b>{says.isRight({ option })}</b>
                  </p>
                )}
                <TextField
                  label={isRight ? says.why : says.reply({ option })}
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

function Outcome({ tongue, made }: Spoken & { readonly made: Made | null }) {
  const { maker: says, lesson } = tongue.says;
  const problems = useLate(made?.lesson.ok === false ? loadProblems : null);
  if (!made) return <p role="alert">{lesson.failed}</p>;
  if (made.task !== 'sound') return <p role="alert">{says[made.task]}</p>;
  if (made.lesson.ok) return <Ready tongue={tongue} lesson={made.lesson.value} />;
  const { problem } = made.lesson;
  return (
    <p role="alert">
      {problem.kind === 'too-large'
        ? says.tooMany({ steps: LESSON_LIMITS.steps, acts: LESSON_LIMITS.acts })
        : problems && problemText(problems, { ...problem, field: problem.path })}
    </p>
  );
}

function Ready({ tongue, lesson }: Spoken & { readonly lesson: Lesson }) {
  const { maker: says } = tongue.says;
  const player = usePlayer();
  const fragment = fragmentOf({ lesson, step: 0 });
  const save = (): void =>
    saveFile(
      'lesson.json',
      new Blob([JSON.stringify(lesson, null, 2)], { type: 'application/json' }),
    );
  return (
    <>
      {fragment === '' && <p>{says.tooLong}</p>}
      <LessonLink fragment={fragment} title={titleOf(tongue, lesson)} />
      <div className="panel-buttons learn-buttons">
        <button type="button" className="button quiet" onClick={() => player.tryOut(lesson)}>
          {says.tryIt}
        </button>
        <button type="button" className="button quiet" onClick={save}>
          {says.save}
        </button>
      </div>
    </>
  );
}
