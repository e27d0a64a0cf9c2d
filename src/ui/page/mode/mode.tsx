/** The mode toggle: what the database does in a partition. Choosing one replays the run under it. */
import { createElement, useId } from 'react';
import type { ComponentType } from 'react';
import type { Mode } from '../../../engine/index.ts';
import { sights } from '../../../store/run/looked.ts';
import { ASKED_FOR, hasNumbers, isTuned, MODES, ruleNow } from '../../../store/run/main-service.ts';
import type { State } from '../../../store/state/state.ts';
import { upperFirst } from '../../../words/kept/record.ts';
import { useActions, useApp, useShell, useWords } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import type { Load } from '../../base/late.ts';
import { levelsInForce } from '../../told/caption-text.ts';
import './mode.css';

const loadSight: Load<ComponentType> = async () => (await import('./sight.tsx')).Sight;
export const loadQuorums: Load<ComponentType> = async () => (await import('./quorums.tsx')).Quorums;

const loadChoiceRow = async () => (await import('./choice-row.tsx')).ChoiceRow;

/** A system has a choice row of its own making; any other run has the three modes. */
export function ModeRow() {
  const opening = useApp((state) => state.beat !== null);
  const record = useShell().system?.record;
  const ChoiceRow = useLate(record ? loadChoiceRow : null);
  if (record && ChoiceRow) return createElement(ChoiceRow, { record });
  return (
    <div className="mode">
      {!opening && <Beside />}
      <Toggle modes={opening ? MODES.slice(0, 2) : MODES} />
      <ModeNumbers />
    </div>
  );
}

export function ModeNumbers() {
  const tuned = useApp((state) => isTuned(ruleNow(state)));
  const Quorums = useLate(tuned ? loadQuorums : null);
  return tuned ? (
    <div className="quorums">{Quorums && createElement(Quorums)}</div>
  ) : (
    <Overridden />
  );
}

/** A scenario's own levels may keep AP from always answering. */
function Overridden() {
  const { tunable, rule } = useWords();
  const scenario = useApp((state) => state.scenario);
  const mode = useApp(ruleNow);
  if (!hasNumbers(scenario, mode)) return null;
  return (
    <p className="mode-overridden">{`${tunable.overrides} ${upperFirst(rule.levels(levelsInForce(scenario, mode)))}`}</p>
  );
}

/** Whether what is on screen was replayed under the mode chosen last, with no intervention since. */
function isReplayed({ changes, run }: State): boolean {
  const last = changes.done.at(-1);
  const acts = run.interventions.length;
  return acts > 0 && last?.kind === 'rule' && last.after.run.interventions.length === acts;
}

/** Which data the mode is for, where there are several kinds; what choosing did; the ways on. */
function Beside() {
  const { rule, free } = useWords();
  const several = useApp(({ scenario }) => sights(scenario).length > 1);
  const Sight = useLate(several ? loadSight : null);
  const replayed = useApp(isReplayed);
  return (
    <div className="mode-beside" data-several={several || undefined}>
      {several ? Sight && createElement(Sight) : <p>{replayed ? free.replaying : rule.askShort}</p>}
      <ModeLinks />
    </div>
  );
}

/** `brief`: there is room for one link only. */
export function ModeLinks({ brief = false }: { readonly brief?: boolean }) {
  const { rule } = useWords();
  const { openPanel } = useActions();
  const isPartitioned = useApp(({ slice }) => slice.groups.length > 1);
  return (
    <>
      {isPartitioned && (
        <button type="button" className="link only-wide" onClick={() => openPanel('switch')}>
          {rule.switchNow}
        </button>
      )}
      {!(brief && isPartitioned) && (
        <button type="button" className="link only-wide" onClick={() => openPanel('cap')}>
          {rule.whatIsCap}
        </button>
      )}
    </>
  );
}

function Toggle({ modes }: { readonly modes: readonly Mode[] }) {
  const words = useWords();
  const actions = useActions();
  const name = useId();
  const mode = useApp(ruleNow);
  const calling = useApp((state) => state.asked === 'rule');
  const choose = (next: Mode) => {
    if (calling && next === ASKED_FOR) actions.proceed();
    else actions.setMode(next);
  };
  return (
    <fieldset className="mode-toggle">
      <legend>{words.rule.ask}</legend>
      <div>
        {modes.map((each) => (
          <label
            key={each}
            data-checked={each === mode}
            className={calling && each === ASKED_FOR ? 'call' : undefined}
          >
            <input
              type="radio"
              name={name}
              value={each}
              checked={each === mode}
              onChange={() => choose(each)}
            />
            <b>{words.rules[each].term}</b> <small>{words.rules[each].name}</small>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
