/** The open lesson's steps, each one press away; its link, or the link of the reader's solution. */
import { Fragment } from 'react';
import { fragmentOf } from '../../../store/lesson/links.ts';
import { useActions, useApp } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { stepText, titleOf } from '../../told/lesson-text.ts';
import { DeedRow } from '../more/menu-rows.tsx';
import { useLessonTongue, usePlayer, useProgress } from './kit.ts';
import { LearnPanel } from './learn-panel.tsx';
import { LessonLink } from './lesson-link.tsx';

export function PartsPanel() {
  const tongue = useLessonTongue();
  const player = usePlayer();
  const actions = useActions();
  const scenario = useApp((state) => state.scenario);
  const { lesson, scenes, step: here, talk, marks, solution } = useProgress();
  // The browser's Forward may open it after its lesson was left.
  if (!lesson) return <LearnPanel />;
  if (!tongue) return null;
  const { lesson: says, menu } = tongue.says;
  const title = titleOf(tongue, lesson);
  const link = <LessonLink title={title} fragment={fragmentOf({ lesson, step: here }, solution)} />;
  // What a step says after a bet that is still to come would give its answer away.
  const bet = lesson.steps.findIndex((step, index) => step.bet && index >= here);
  const isTold = (index: number): boolean => bet < 0 || index <= bet;
  return (
    <Panel title={title}>
      {solution && (
        <>
          <h3>{says.solutionLink}</h3>
          <p className="second">{says.solutionMeans}</p>
          {link}
        </>
      )}
      {lesson.steps.map((step, index) => {
        const { part } = scenes[index]!;
        const isFirst = part !== scenes[index - 1]?.part;
        return (
          <Fragment key={index}>
            {isFirst && <h3 className="panel-group">{says.parts[part]}</h3>}
            <button
              type="button"
              className="panel-row learn-step"
              aria-current={index === here ? 'step' : undefined}
              onClick={() => player.start({ lesson, step: index }, talk)}
            >
              {isTold(index) || step.exercise
                ? stepText(tongue, { lesson, step, scenario }, marks[index]?.readings ?? null)
                : says.later({ n: index + 1 })}
            </button>
          </Fragment>
        );
      })}
      {!solution && (
        <>
          <h3>{says.stepLink}</h3>
          {link}
        </>
      )}
      <DeedRow name={tongue.says.handout.print} onPress={() => actions.openPanel('hall')} />
      <DeedRow name={menu.all} onPress={() => actions.openPanel('learn')} />
      <DeedRow
        name={says.leave}
        onPress={() => {
          actions.openPanel(null);
          player.leave();
        }}
      />
    </Panel>
  );
}
