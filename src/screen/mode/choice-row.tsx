import { useId, useMemo, useState } from 'react';
import type { SystemRecord } from '../../engine/internal.ts';
import { choicesInView, slidersOf, viewIn } from '../../app/run/choices.ts';
import type { Control } from '../../app/run/choices.ts';
import { loadControls } from '../../i18n/controls/load.ts';
import { useActions, useApp, useScreen, useShell } from '../../kit/context.ts';
import {
  choose,
  labelOf,
  systemMessage,
  useChoiceKey,
  useOptionInForce,
} from '../../kit/controls.ts';
import { useLazy } from '../../kit/lazy.ts';
import { OptionSelect } from '../../kit/option-select.tsx';
import { fillInSettings } from '../../wording/setting-text.ts';
import { ModeNumbers, SettingsButton } from './mode.tsx';
import { hasPanel } from '../../app/state/panels.ts';
import './choice-row.css';

const BUTTONS_MAX = 4;

export function ChoiceRow({ record }: { readonly record: SystemRecord }) {
  const shell = useShell();
  const { app, words } = shell;
  const text = useLazy(loadControls);
  const scenario = useApp((state) => state.scenario);
  const choices = useMemo(() => choicesInView(record, scenario), [record, scenario]);
  const sliders = useMemo(() => slidersOf(record, scenario), [record, scenario]);
  useChoiceKey(choices);
  const view = viewIn(record, scenario);
  const question = systemMessage(shell, 'choices');
  const gloss = fillInSettings(
    systemMessage(shell, `view.${view?.service}.${view?.key}.gloss`),
    scenario,
  );
  const label = question ?? words.mode.ask;
  const hasViews = (record.views?.length ?? 0) > 1;
  const hasModes = choices.options.some(({ mode }) => mode);
  // The link above opens the same sheet. Presenter view hides it.
  const hasSettingsLink =
    !useScreen(({ isPresenterView }) => isPresenterView) && sliders.length > 1;
  const inline = sliders.length === 1 ? sliders[0] : sliders.find(({ ordered }) => ordered);
  return (
    <div className="mode choice-row">
      <div className="mode-beside" data-several={hasViews || sliders.length > 0 || undefined}>
        {hasViews && <Views record={record} label={text?.views} />}
        {gloss && choices.options.length > 0 && <span className="choice-gloss">{gloss}</span>}
        {inline && (
          <label className="choice-slider">
            <span className={hasViews ? 'sr-only' : undefined}>
              {systemMessage(shell, `slider.${inline.sliderId}`) ?? inline.sliderId}
            </span>
            {inline.ordered ? <Range control={inline} /> : <OptionSelect control={inline} />}
          </label>
        )}
        {!hasViews && !inline && <p>{question ?? words.mode.askShort}</p>}
        {sliders.length > 0 && (
          <button
            type="button"
            className="link"
            aria-label={hasSettingsLink ? words.mode.settings : undefined}
            onClick={() => app.actions.openPanel('sliders')}
          >
            {text?.sliders[sliders.length === 1 ? 'compareShort' : 'open']}
          </button>
        )}
        {hasModes && hasPanel('cap') && (
          <button
            type="button"
            className="link only-wide"
            onClick={() => app.actions.openPanel('cap')}
          >
            {words.mode.whatIsCap}
          </button>
        )}
      </div>
      <div className="mode-choice">
        {choices.options.length === 0 ? (
          <p className="choice-fixed">{gloss}</p>
        ) : choices.options.length > BUTTONS_MAX ? (
          <ManyChoices control={choices} label={label} />
        ) : (
          <Choices control={choices} label={label} />
        )}
        {!hasSettingsLink && <SettingsButton iconOnly />}
      </div>
      {hasModes && <ModeNumbers />}
    </div>
  );
}

function Range({ control }: { readonly control: Control }) {
  const shell = useShell();
  const { options } = control;
  const chosen = useOptionInForce(control);
  const inForce = options.findIndex((option) => option === chosen);
  // Keep the slider's thumb where the user dragged it until the run has applied the new option.
  const [thumb, setThumb] = useState({ inForce, at: inForce });
  if (thumb.inForce !== inForce) setThumb({ inForce, at: inForce });
  const shown = options[thumb.at];
  const name = shown ? labelOf(shell, control, shown).name : '—';
  return (
    <>
      <input
        type="range"
        max={options.length - 1}
        value={thumb.at}
        aria-valuetext={name}
        onChange={({ target }) => {
          setThumb({ inForce, at: Number(target.value) });
          choose(shell.app, control, options[Number(target.value)]!);
        }}
      />
      <b aria-hidden="true">{name}</b>
    </>
  );
}

function Choices({ control, label }: { readonly control: Control; readonly label: string }) {
  const shell = useShell();
  const group = useId();
  const chosen = useOptionInForce(control);
  return (
    <fieldset className="mode-toggle">
      <legend>{label}</legend>
      <div>
        {control.options.map((option) => {
          const { name, gloss } = labelOf(shell, control, option);
          return (
            <label key={option.id} data-checked={option === chosen}>
              <input
                type="radio"
                name={group}
                value={option.id}
                checked={option === chosen}
                onChange={() => choose(shell.app, control, option)}
              />
              <b>{name}</b> <small>{gloss}</small>
            </label>
          );
        })}
      </div>
    </fieldset>
  );
}

/** A dropdown for more choices than fit as buttons, with the chosen one explained beside it. */
function ManyChoices({ control, label }: { readonly control: Control; readonly label: string }) {
  const shell = useShell();
  const gloss = useId();
  const chosen = useOptionInForce(control);
  return (
    <div className="choice-many">
      <OptionSelect control={control} label={label} describedBy={gloss} />
      <span id={gloss}>{chosen && labelOf(shell, control, chosen).gloss}</span>
    </div>
  );
}

function Views(props: { readonly record: SystemRecord; readonly label: string | undefined }) {
  const { record, label } = props;
  const { views = [] } = record;
  const shell = useShell();
  const { setFocus } = useActions();
  const group = useId();
  const shown = useApp(({ scenario }) => viewIn(record, scenario));
  const names = views.map(
    ({ service, key }) => systemMessage(shell, `view.${service}.${key}`) ?? key,
  );
  const show = (index: number) =>
    setFocus({ service: views[index]!.service, key: views[index]!.key });
  // Use a dropdown instead of tabs if there are many keys to choose from, or if a slider needs the room.
  if (views.length > BUTTONS_MAX || views.some(({ sliders }) => sliders)) {
    return (
      <select
        aria-label={label}
        value={views.findIndex((view) => view === shown)}
        onChange={({ target }) => show(Number(target.value))}
      >
        {names.map((name, index) => (
          <option key={index} value={index}>
            {name}
          </option>
        ))}
      </select>
    );
  }
  return (
    <div className="choice-views" role="radiogroup" aria-label={label}>
      {views.map((view, index) => (
        <label key={index} className="chip">
          <input
            type="radio"
            name={group}
            checked={view === shown}
            onChange={() => show(index)}
            // Clicking the selected option fires no `change` event. Show its data anyway, because a panel may have
            // switched the display to other data in the meantime.
            onClick={() => view === shown && show(index)}
          />
          {names[index]}
        </label>
      ))}
    </div>
  );
}
