/** The commonest acts as buttons: a lesson can be made without leaving the form. */
import type { LessonDeed } from '../../../engine/index.ts';
import { SHORTEST_END, handsOf } from '../../../store/lesson/maker.ts';
import type { Material } from '../../../store/lesson/maker.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import { RUN_END } from '../../../store/run/pacing.ts';
import { useApp, useShell } from '../../base/context.ts';
import { offered, onlyLooks } from '../../base/offered.ts';
import { deedText } from '../../told/lesson-text.ts';
import type { Spoken } from './kit.ts';

const CUTS = 3;
const PHONES = 2;

interface Props extends Spoken {
  readonly material: Material;
  readonly onChange: (material: Material) => void;
}

export function MakerActs({ tongue, material, onChange }: Props) {
  const { maker: says } = tongue.says;
  const { app, screen } = useShell();
  const { run, scenario, playhead } = material;
  const broken = Object.keys(useApp(({ slice }) => slice.cuts));
  const phones = useApp(({ slice }) => slice.phones).slice(0, PHONES);
  const { key, kept, isFlow, addsUp } = lookedAt(scenario);
  const deeds: LessonDeed[] = [
    ...scenario.cuts
      .filter(({ oneWay }) => !oneWay)
      .slice(0, CUTS)
      .map(({ fibres }) => ({ kind: 'cut' as const, fibres })),
    ...phones.flatMap(({ client }, index): LessonDeed[] => {
      const check = { kind: 'invoke', client, act: { kind: 'check', key } } as const;
      if (kept !== 'rupees' || isFlow || addsUp || onlyLooks(app, client)) return [check];
      const amount = offered(app, screen.getState(), client, index);
      return [{ ...check, act: { kind: 'change', key, change: { kind: 'pay', amount } } }, check];
    }),
    { kind: 'heal', fibres: broken },
  ];
  const last = handsOf(run).at(-1);
  const at = Math.max(playhead, last?.at ?? 0) + 1;
  const changes = (deed: LessonDeed): boolean =>
    !('fibres' in deed) || deed.fibres.some((id) => broken.includes(id) === (deed.kind === 'heal'));
  const show = (interventions: Material['run']['interventions'], until: number): void => {
    const next = { scenario, run: { ...run, interventions }, playhead: until };
    app.actions.showRun(next.run, until);
    app.actions.openPanel('maker');
    onChange(next);
  };
  return (
    <fieldset className="maker-acts">
      <legend>{says.add}</legend>
      {deeds.map((deed, index) => (
        <button
          key={index}
          type="button"
          className="button quiet"
          disabled={!changes(deed) || at + SHORTEST_END > RUN_END}
          onClick={() => show([...run.interventions, { ...deed, at }], at + SHORTEST_END)}
        >
          {deedText(tongue, scenario, deed)}
        </button>
      ))}
      {last && (
        <button
          type="button"
          className="link"
          onClick={() => show(run.interventions.slice(0, -last.acts.length), last.at - 1)}
        >
          {says.removeLast}
        </button>
      )}
    </fieldset>
  );
}
