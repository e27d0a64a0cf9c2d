/** Interview questions: first the reader's own answer against a clock, then ours, then its run. */
import { useEffect, useState } from 'react';
import { builtInLesson } from '../../../store/lesson/talks.ts';
import { SYSTEMS } from '../../../store/run/systems.ts';
import type { LearnMessages } from '../../../words/load-learn.ts';
import { useShell } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { linkTerms } from '../../base/terms.tsx';
import { openSystem } from '../systems/open-system.ts';
import { useLessonTongue, usePlayer } from './kit.ts';
import type { Spoken } from './kit.ts';

type Asked = keyof LearnMessages['interview']['questions'];

/** What shows each: a lesson at the step that says this, or a system once it is built in. */
export const SHOWN_BY: Readonly<Record<Asked, readonly [lessonOrSystem: string, say?: string]>> = {
  example: ['boards', 'line'],
  shop: ['flipkart'],
  eventual: ['always', 'repaired'],
  both: ['refuse', 'five'],
  acid: ['lock', 'sameInstant'],
  cassandra: ['cassandra-india'],
  overlap: ['lock', 'overlap'],
  pacelc: ['sunny', 'price'],
  timeout: ['pending', 'tap'],
  failures: ['down', 'stopThem'],
  spanner: ['refuse', 'cutOff'],
  proof: ['beat', 'twoMachines'],
};

const SECONDS = 30;

export function InterviewPanel() {
  const tongue = useLessonTongue();
  return (
    tongue && (
      <Panel title={tongue.says.interview.title}>
        {(Object.keys(SHOWN_BY) as Asked[]).map((asked) => (
          <Question key={asked} tongue={tongue} asked={asked} />
        ))}
      </Panel>
    )
  );
}

function Question({ tongue, asked }: Spoken & { readonly asked: Asked }) {
  const { interview: says } = tongue.says;
  const { app } = useShell();
  const player = usePlayer();
  // Null: the clock has not been started; 0: our answer is shown.
  const [left, setLeft] = useState<number | null>(null);
  useEffect(() => {
    if (!left) return undefined;
    const timer = setTimeout(() => setLeft(left - 1), 1000);
    return () => clearTimeout(timer);
  }, [left]);
  const [question, answer] = says.questions[asked];
  const [id, say] = SHOWN_BY[asked];
  const lesson = builtInLesson(id);
  const show = (): void => {
    if (lesson) player.start({ lesson, step: lesson.steps.findIndex((one) => one.say === say) });
    else openSystem(app, id);
  };
  return (
    <details className="panel-row learn-fold" name="interview">
      <summary>
        <b>{question}</b>
      </summary>
      <p role="timer" className="learn-clock">
        {left !== null && left > 0 && says.left({ seconds: left })}
      </p>
      <p aria-live="polite">{left === 0 && linkTerms(answer)}</p>
      <div className="panel-buttons learn-buttons">
        <button
          type="button"
          className={left === null ? 'button' : 'button quiet'}
          onClick={() => setLeft(SECONDS)}
        >
          {says.yourself}
        </button>
        <button
          type="button"
          className="button quiet"
          aria-expanded={left === 0}
          onClick={() => setLeft(left === 0 ? null : 0)}
        >
          {says.ours}
        </button>
        {(lesson !== undefined || SYSTEMS.includes(id)) && (
          <button type="button" className="button quiet" onClick={show}>
            {says.show}
          </button>
        )}
      </div>
    </details>
  );
}
