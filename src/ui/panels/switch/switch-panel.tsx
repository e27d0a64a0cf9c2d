/**
 * Another rule from this moment on, while the network may be cut: a hand's act, and not the choice of a
 * rule, which plays the run again from its start.
 */
import type { Mode } from '../../../engine/index.ts';
import { mainServiceOf, ruleNow, MODES } from '../../../store/run/main-service.ts';
import { BEGINS } from '../../../words/protocols/begins.ts';
import { loadHands } from '../../../words/load-hands.ts';
import { RuleIcon } from '../../base/icons/icons.tsx';
import { Panel } from '../../base/panel/panel.tsx';
import { useActions, useApp, useShell, useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import './switch-panel.css';

export function SwitchPanel() {
  const { rule, rules } = useWords();
  const { language } = useShell();
  const says = usePanelPart(loadHands)?.switchNow;
  const actions = useActions();
  const now = useApp(ruleNow);
  const service = useApp((state) => mainServiceOf(state.scenario).id);
  if (!says) return null;
  const choose = (mode: Mode) => {
    actions.openPanel(null);
    actions.hand({ kind: 'switch', service, mode });
  };
  return (
    <Panel title={rule.switchNow}>
      <p>{says.lead}</p>
      {MODES.filter((mode) => mode !== now).map((mode) => (
        <button
          key={mode}
          type="button"
          className="panel-row switch-to"
          onClick={() => choose(mode)}
        >
          <RuleIcon mode={mode} />
          <span>
            <b>{says.to({ rule: rules[mode].term })}</b>
            <small>{BEGINS[mode][language]}</small>
          </span>
        </button>
      ))}
      <p className="second">{says.other}</p>
    </Panel>
  );
}
