/** The column while the story is told: the steps of a demo, the table, the rule, and the button that leads on. */
import type { ReactNode } from 'react';
import { otherRun, pickReadings, readingsOfColumns } from '../../../engine/internal.ts';
import type { DemoMoment, Demo } from '../../../engine/internal.ts';
import { filled } from '../../../i18n/readings.ts';
import { useShell } from '../../../kit/context.ts';
import { ToolIcon } from '../../../kit/icons/icons.tsx';
import { linkTerms } from '../../../kit/terms.tsx';
import { useBreakpoint } from '../../../kit/use-breakpoint.ts';
import { Conclusion, StepList, StepPager } from '../../../views/story/steps.tsx';
import { seekStep } from '../../../views/systems/demo-script.ts';
import type { PlannedDemo } from '../../../views/systems/demo-script.ts';
import { demoAfter } from '../../../views/systems/story.ts';
import { StrategyTable } from './strategy-table.tsx';
import { useLiveRows } from './use-live-rows.ts';
import { useProgress, useStory } from './use-story.ts';
import type { StoryProps } from './use-story.ts';

export function DemoColumn({ text }: StoryProps) {
  const { current, message } = useStory();
  const { isAtEnd } = useProgress();
  const isCompact = useBreakpoint('compact');
  return (
    <>
      {current ? (
        <Steps text={text} {...current} />
      ) : (
        <p className="story-setting">{linkTerms(message('setting') ?? message('summary') ?? '')}</p>
      )}
      {(current || !isCompact) && <DemoTable text={text} />}
      {!isCompact && (
        <>
          <div className="story-ending" aria-live="polite">
            {current && isAtEnd && <Ending text={text} {...current} />}
          </div>
          <NextButton text={text} />
        </>
      )}
    </>
  );
}

function useSentences(): (moment: Pick<DemoMoment, 'textKeys' | 'values'>) => string {
  const { system, message } = useStory();
  return ({ textKeys, values }) =>
    filled(textKeys.flatMap((key) => message(key) ?? []).join(' '), system.readings, values);
}

function Steps({ text, demo, plan }: StoryProps & PlannedDemo) {
  const { app } = useShell();
  const { step, isOver, timeText } = useProgress();
  const sentences = useSentences();
  const isCompact = useBreakpoint('compact');
  const steps = plan.steps.map((one, index) => ({
    name: text.step({ stepNumber: index + 1 }),
    caption: sentences(one),
    time: timeText(one.at),
  }));
  const shown = steps[step];
  const seek = (index: number): void => seekStep(app, plan, index);
  if (!isCompact)
    return (
      <>
        <StepList label={text.steps} steps={steps} current={step} onSeek={seek} />
        <output className="sr-only">{shown?.caption}</output>
      </>
    );
  const page = isOver ? steps.length : step;
  return (
    <StepPager
      previous={{ label: text.previousStep, onClick: page > 0 ? () => seek(page - 1) : undefined }}
      next={{ label: text.nextStep, onClick: isOver ? undefined : () => seek(page + 1) }}
    >
      <div aria-live="polite">
        {isOver ? (
          <Ending
            text={text}
            demo={demo}
            plan={plan}
            fallback={<b className="story-caption">{shown?.caption}</b>}
          />
        ) : (
          <>
            <small>{shown?.name}</small> <b className="story-caption">{shown?.caption}</b>
          </>
        )}
      </div>
    </StepPager>
  );
}

/** `fallback` is shown for a demo that has no closing words. */
function Ending({
  text,
  demo,
  plan,
  fallback,
}: StoryProps & PlannedDemo & { readonly fallback?: ReactNode }) {
  const { system } = useStory();
  const sentences = useSentences();
  if (plan.missedStep !== null)
    return <Conclusion headline={undefined}>{text.missedStep}</Conclusion>;
  const sentence = (key: string): string => sentences({ ...plan.end, textKeys: [key] });
  const answer = !demoAfter(system, demo) && sentence('answer');
  const headline = sentence(`try.${demo.id}.rule`);
  if (fallback && !headline && !answer && !sentences(plan.end)) return fallback;
  return (
    <Conclusion headline={headline}>
      {linkTerms(sentences(plan.end))}{' '}
      {answer && (
        <span className="story-answer">
          <b>{text.answer}</b> {answer}
        </span>
      )}
    </Conclusion>
  );
}

const comparedIn = ({ steps }: Demo): string[] =>
  steps.flatMap(({ action }) => (action?.kind === 'compare' ? action.strategy : []));

function DemoTable({ text }: StoryProps) {
  const { story, system, chapter, current, pending, watched, message } = useStory();
  const { isAtEnd } = useProgress();
  const { columns = [], demos = [] } = chapter ?? {};
  const compared = current ? comparedIn(current.demo) : [];
  const others = useLiveRows(
    compared.map((strategy) =>
      otherRun({ strategy }, { run: current!.plan.end.run, scenario: system.scenario }),
    ),
    pickReadings(system.readings, readingsOfColumns(columns)),
  );
  const speltOut = (tag?: string) => (tag === 'AP' || tag === 'CP' ? text[tag] : tag);
  const rows = demos.map((demo) => ({
    id: demo.id,
    name: message(`try.${demo.id}`) ?? message(`choice.${demo.strategy}`) ?? demo.id,
    gloss: speltOut(message(`try.${demo.id}.gloss`)),
    isCurrent: demo.id === current?.demo.id,
    result:
      watched.get(demo.id)?.end.values ?? (demo.id === pending?.id ? text.measuring : text.notRun),
    onChoose: () => story.play(demo),
  }));
  const comparedRows = compared.map((strategy, index) => ({
    id: `compared ${index}`,
    name: message(`choice.${strategy}`) ?? strategy,
    isCurrent: false,
    result: others === 'failed' ? text.notMeasured : (others?.[index] ?? text.measuring),
  }));
  return (
    <StrategyTable
      text={text}
      columns={columns}
      rows={rows.flatMap((row) => (row.isCurrent ? [row, ...comparedRows] : [row]))}
      isPartial={!isAtEnd}
    />
  );
}

/** One button throughout, so that it keeps the focus from the question to the last ending. */
export function NextButton({ text }: StoryProps) {
  const { app } = useShell();
  const { story, system, current, pending, message } = useStory();
  const { step, isAtEnd, isOver } = useProgress();
  // A phone shows the rule after the last step, not with it.
  const hasEnded = useBreakpoint('compact') ? isOver : isAtEnd;
  const isUnderWay = current !== null && !hasEnded;
  const next = demoAfter(system, current?.demo ?? null);
  const label = (): string => {
    if (pending) return text.measuring;
    if (isUnderWay) return text.skip;
    if (!next) return text.nextSystem;
    const invitation = message(`try.${next.id}.next`);
    if (!current) return invitation ?? text.show;
    return text.next({
      title:
        invitation ?? message(`try.${next.id}`) ?? message(`choice.${next.strategy}`) ?? next.id,
    });
  };
  const press = (): void => {
    if (isUnderWay) {
      const { playing } = app.store.getState();
      seekStep(app, current.plan, step + 1);
      app.actions.play(playing);
    } else if (next) story.play(next);
    else app.actions.openPanel('systems');
  };
  return (
    <button
      type="button"
      className={`button story-next ${isUnderWay ? 'quiet' : ''}`}
      aria-disabled={pending !== null}
      onClick={pending ? undefined : press}
    >
      {label()}
      <ToolIcon kind="onward" />
    </button>
  );
}
