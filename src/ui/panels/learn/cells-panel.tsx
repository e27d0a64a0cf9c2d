/** All settings of an exercise, tried by the page: each a run to open. */
import { useEffect } from 'react';
import type { Cell } from '../../../engine/index.ts';
import { isMet } from '../../../store/lesson/form.ts';
import { isSpaceTried, stepOf } from '../../../store/lesson/progress.ts';
import { useActions } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { readingName, readingText, textOf, wantedText } from '../../told/lesson-text.ts';
import { useLessonTongue, usePlayer, useProgress } from './kit.ts';
import { LearnPanel } from './learn-panel.tsx';
import { Tick } from './tick.tsx';

export function CellsPanel() {
  const tongue = useLessonTongue();
  const player = usePlayer();
  const actions = useActions();
  const progress = useProgress();
  const { goal = [], space = [] } = stepOf(progress)?.exercise ?? {};
  const hasSpace = space.length > 0;
  useEffect(() => {
    if (hasSpace) player.trySpace();
  }, [player, hasSpace]);
  const { lesson, cells } = progress;
  if (!lesson || !hasSpace) return <LearnPanel />;
  if (!tongue) return null;
  const { task: says } = tongue.says;
  const said = (key: Cell['settings'][number]['value']): string =>
    textOf(tongue, lesson, String(key)) ?? String(key);
  const nameOf = ({ settings }: Cell): string =>
    settings.map(({ value }, index) => `${said(space[index]!.say)}\u00a0${said(value)}`).join(' ');
  const solve = cells?.filter(({ solves }) => solves).length ?? 0;
  return (
    <Panel title={says.allSettings}>
      <output className="panel-lead">
        {isSpaceTried(progress) && says.tried({ n: cells!.length, solve })}
      </output>
      <p className="second">{says.cells}</p>
      <ol className="learn-goals">
        {goal.map((condition, index) => (
          <li key={index}>
            {readingName(tongue, condition[0])}: {wantedText(tongue, condition)}
          </li>
        ))}
      </ol>
      <div
        className="learn-cells"
        style={{ gridTemplateColumns: `repeat(${space.at(-1)?.values.length ?? 1}, 1fr)` }}
      >
        {cells?.map((cell) => (
          <button
            key={nameOf(cell)}
            type="button"
            data-solves={cell.solves}
            onClick={() => {
              actions.openPanel(null);
              actions.tune(cell.settings);
            }}
          >
            {nameOf(cell)}{' '}
            <span>
              {goal.map((condition, index) => (
                <Tick
                  key={index}
                  is={isMet(condition, cell.readings) ? 'met' : 'wrong'}
                  label={readingText(tongue, condition[0], cell.readings)}
                />
              ))}
            </span>
          </button>
        ))}
      </div>
    </Panel>
  );
}
