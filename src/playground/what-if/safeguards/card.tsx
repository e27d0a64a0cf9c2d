import { useId } from 'react';
import { settingsToSwitchSafeguard, withSafeguards } from '../../../engine/internal.ts';
import type { SafeguardRow, SafeguardScope, SafeguardState } from '../../../engine/internal.ts';
import { upperFirst } from '../../../ui/text/datatypes/record.ts';
import { SAFEGUARD_NAMES } from '../../../ui/text/safeguard-names.ts';
import { LinkButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { safeguardResultText } from './sentences.ts';
import { findFeatureService } from '../../../ui/kit/registry.ts';
import type { SafeguardMessages } from './text/en.ts';

export function SafeguardCard(props: {
  readonly text: SafeguardMessages;
  readonly scope: SafeguardScope;
  readonly safeguard: SafeguardState;
  /**
   * The measured outcomes with and without this safeguard, or undefined while they are being
   * measured.
   */
  readonly row: SafeguardRow | undefined;
}) {
  const { text, scope, row } = props;
  const { id, isOn, upstream } = props.safeguard;
  const shell = useShell();
  const openAnswer = findFeatureService('openSafeguardAnswer');
  const { store, actions } = shell.app;
  const nameId = useId();
  const matters = row !== undefined && row.harms.length > 0;
  const [result, note] = row ? safeguardResultText(shell.words, text, row, isOn) : ['…', ''];
  const toggle = (): void => {
    const changes = settingsToSwitchSafeguard(store.getState().run, scope, id, !isOn);
    if (changes) actions.changeSettings(changes);
    else
      (shell.mainApp ?? shell.app).store.setState({
        notice: { key: 'cannotTune', parameters: {} },
      });
  };
  const compare = ({ alsoOff }: SafeguardRow): void => {
    const { run, savedTunableSettings } = store.getState();
    // Build the run to compare with. `alsoOff` lists other safeguards that must be off too before
    // the harm appears. If the harm is already on screen, the other run has this safeguard on.
    // Otherwise it has this safeguard and `alsoOff` off.
    const other = withSafeguards(run, scope, [...alsoOff, id], !isOn && alsoOff.length === 0);
    const isBeside = (shell.runIndex ?? 1) > 1;
    actions.openPanel(null);
    actions.compare(
      (isBeside ? [run, other] : [other]).map((compared) => ({
        run: compared,
        savedTunableSettings,
      })),
    );
  };
  return (
    <li className="safeguard" aria-labelledby={nameId} data-matters={matters || undefined}>
      <label>
        <b id={nameId}>{upperFirst(SAFEGUARD_NAMES[id])}</b>
        <small>
          {text[upstream.lacks === undefined ? 'upstreamOn' : 'upstreamOff']({
            product: upstream.whose,
          })}
        </small>
        <input
          type="checkbox"
          role="switch"
          aria-labelledby={nameId}
          aria-checked={isOn}
          checked={isOn}
          onChange={toggle}
        />
      </label>
      <p>{text.does[id]}</p>
      <div>
        <p>
          {matters ? <strong>{result}</strong> : result} {note}
        </p>
        {(matters || openAnswer) && (
          <LinkButton
            aria-describedby={nameId}
            onClick={() => (matters ? compare(row) : openAnswer?.(shell, { safeguard: id }))}
          >
            {matters ? text.compare : text.show}
            <ToolIcon kind="onward" />
          </LinkButton>
        )}
      </div>
    </li>
  );
}
