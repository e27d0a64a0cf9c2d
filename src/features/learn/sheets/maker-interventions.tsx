/** Buttons for the most common interventions, so that a lesson can be made without leaving the form. */
import type { LessonIntervention } from '../../../engine/index.ts';
import { SHORTEST_END, interventionGroups } from '../state/maker.ts';
import type { LessonSourceRun } from '../state/maker.ts';
import { focusOf } from '../../../app/run/focus.ts';
import { RUN_END } from '../../../app/run/pacing.ts';
import { useApp, useShell } from '../../../kit/context.ts';
import { offeredAmount, isReadOnlyClient } from '../../../kit/offered.ts';
import { lessonActionText } from '../../../views/lessons/lesson-text.ts';
import { LinkButton, QuietButton } from '../../../kit/buttons.tsx';
import type { LessonTextProps } from '../../../views/lessons/kit.ts';
import { demoOf } from '../state/draft-storage.ts';

const CUTS = 3;
const PHONES = 2;

interface Props extends LessonTextProps {
  readonly sourceRun: LessonSourceRun;
  readonly onChange: (sourceRun: LessonSourceRun) => void;
}

export function MakerInterventions({ textContext, sourceRun, onChange }: Props) {
  const { maker: text } = textContext.text;
  const { app, screen } = useShell();
  const { run, scenario, playhead } = sourceRun;
  const broken = Object.keys(useApp(({ summary }) => summary.cutPositions));
  const phones = useApp(({ summary }) => summary.phones).slice(0, PHONES);
  const { key, valueKind, isFlow, isSumOfWrites } = focusOf(scenario);
  const suggestions: LessonIntervention[] = [
    ...scenario.cuts
      .filter(({ oneWay }) => !oneWay)
      .slice(0, CUTS)
      .map(({ fibres }) => ({ kind: 'cut' as const, fibres })),
    ...phones.flatMap(({ client }, index): LessonIntervention[] => {
      const check = { kind: 'invoke', client, act: { kind: 'check', key } } as const;
      if (valueKind !== 'rupees' || isFlow || isSumOfWrites || isReadOnlyClient(app, client))
        return [check];
      const amount = offeredAmount(app, screen.getState(), client, index);
      return [{ ...check, act: { kind: 'change', key, change: { kind: 'pay', amount } } }, check];
    }),
    { kind: 'heal', fibres: broken },
  ];
  const last = interventionGroups(run).at(-1);
  const at = Math.max(playhead, last?.at ?? 0) + 1;
  const changes = (suggestion: LessonIntervention): boolean =>
    !('fibres' in suggestion) ||
    suggestion.fibres.some((id) => broken.includes(id) === (suggestion.kind === 'heal'));
  const show = (interventions: LessonSourceRun['run']['interventions'], until: number): void => {
    const next = { scenario, run: { ...run, interventions }, playhead: until };
    app.actions.showRun(next.run, until);
    app.actions.openPanel('maker');
    if (interventions.length > 0) demoOf(app, last ? sourceRun : next).save(next);
    onChange(next);
  };
  return (
    <fieldset className="maker-acts">
      <legend>{text.add}</legend>
      {suggestions.map((suggestion, index) => (
        <QuietButton
          key={index}
          disabled={!changes(suggestion) || at + SHORTEST_END > RUN_END}
          onClick={() => show([...run.interventions, { ...suggestion, at }], at + SHORTEST_END)}
        >
          {lessonActionText(textContext, scenario, suggestion)}
        </QuietButton>
      ))}
      {last && (
        <LinkButton
          onClick={() => show(run.interventions.slice(0, -last.interventions.length), last.at - 1)}
        >
          {text.removeLast}
        </LinkButton>
      )}
    </fieldset>
  );
}
