/** The rule switch: what the database should do while the network is cut. Choosing replays the hands. */
import { ASKED_FOR, hasNumbers, ruleNow, MODES } from '../../../store/run/main-service.ts';
import { sights } from '../../../store/run/looked.ts';
import { createElement, useId, useState } from 'react';
import type { ComponentType, ReactNode } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Mode } from '../../../engine/index.ts';
import type { State } from '../../../store/state/state.ts';
import { levelsInForce } from '../../told/caption-text.ts';
import { RuleIcon, ToolIcon } from '../../base/icons/icons.tsx';
import { useActions, useApp, useWords } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import type { Load } from '../../base/late.ts';
import './rule.css';
import './rule-beyond.css';

/** `folded`: on a phone at rest, one row that opens the three. */
export function Rule({ folded }: { readonly folded: boolean }) {
  const words = useWords();
  const [mode, scenario] = useApp(useShallow((state) => [ruleNow(state), state.scenario]));
  const numbered = hasNumbers(scenario, mode);
  const opening = useApp((state) => state.beat !== null);
  const replayed = useApp(isReplayed);
  const [open, setOpen] = useState(false);
  const asked = numbered ? words.rule.levels(levelsInForce(scenario, mode)) : words.rule.askShort;
  return (
    <div className="rule" data-folded={folded} data-open={open}>
      {folded && (
        <div className="rule-folded only-phone">
          <SightPlace />
          <button
            type="button"
            className="rule-row"
            aria-expanded={open}
            onClick={() => setOpen(!open)}
          >
            <RuleIcon mode={mode} />
            <span>
              <small>{replayed ? words.free.replaying : asked}</small>
              <b>
                {words.rules[mode].name} <Letters mode={mode} />
              </b>
            </span>
            <ToolIcon kind="down" />
          </button>
          <WhatIsCap />
        </div>
      )}
      <RuleChoices modes={opening ? MODES.slice(0, 2) : MODES} done={() => setOpen(false)}>
        {!opening && <Beyond replayed={replayed} done={() => setOpen(false)} />}
      </RuleChoices>
    </div>
  );
}

const loadSight: Load<ComponentType> = async () => (await import('./sight.tsx')).Sight;

const loadRuleFor: Load<ComponentType> = async () => (await import('./sight.tsx')).RuleFor;

/** Only where there is more than one thing to look at: the rule is that one's. */
function SightPlace() {
  const several = useApp(({ scenario }) => sights(scenario).length > 1);
  const Sight = useLate(several ? loadSight : null);
  return several && Sight && createElement(Sight);
}

/** Whether what is on screen was played again under the rule chosen last, and no hand acted since. */
function isReplayed({ beat, changes, run }: State): boolean {
  const last = changes.done.at(-1);
  const acts = run.interventions.length;
  return (
    beat === null &&
    acts > 0 &&
    last?.kind === 'rule' &&
    last.after.run.interventions.length === acts
  );
}

/** What the trade calls a rule: two letters beside its name, a longer word for the ear only. */
function Letters({ mode }: { readonly mode: Mode }) {
  const { term } = useWords().rules[mode];
  return <span className={term === term.toUpperCase() ? 'rule-letters' : 'sr-only'}>{term}</span>;
}

/** The way to what the letters mean. */
function WhatIsCap() {
  const { rule } = useWords();
  const actions = useActions();
  return (
    <button type="button" className="link rule-cap" onClick={() => actions.openPanel('cap')}>
      {rule.whatIsCap}
    </button>
  );
}

/** What choosing a rule did; the ways to its numbers, where it has some, and to a switch in mid-run. */
function Beyond({ replayed, done }: { readonly replayed: boolean; readonly done: () => void }) {
  const { tunable: says, rule, free } = useWords();
  const actions = useActions();
  const numbered = useApp(({ scenario, mode }) => hasNumbers(scenario, mode));
  const crowded = useApp(({ scenario }) => numbered || sights(scenario).length > 1);
  const apart = useApp(
    ({ scenario }) => sights(scenario).length > 1 && Object.keys(scenario.services).length > 1,
  );
  const RuleFor = useLate(apart ? loadRuleFor : null);
  const asked = RuleFor ? createElement(RuleFor) : rule.askShort;
  const open = (panel: 'tunable' | 'switch') => {
    done();
    actions.openPanel(panel);
  };
  return (
    <div className="rule-beyond">
      <span className="only-wide">
        <SightPlace />
      </span>
      <p className="only-wide" data-replayed={replayed}>
        {replayed ? free.replaying : asked}
      </p>
      {numbered && (
        <button type="button" className="link" onClick={() => open('tunable')}>
          {says.open}
        </button>
      )}
      <button type="button" className="link rule-switch" onClick={() => open('switch')}>
        {apart || (replayed && crowded) ? rule.switchShort : rule.switchNow}
      </button>
      <span className="only-wide">
        <WhatIsCap />
      </span>
    </div>
  );
}

function RuleChoices({
  modes,
  done,
  children,
}: {
  readonly modes: readonly Mode[];
  readonly done: () => void;
  readonly children: ReactNode;
}) {
  const words = useWords();
  const actions = useActions();
  const name = useId();
  const mode = useApp(ruleNow);
  const calling = useApp((state) => state.asked === 'rule');
  const choose = (next: Mode) => {
    done();
    if (calling && next === ASKED_FOR) actions.proceed();
    else actions.setMode(next);
  };
  return (
    <fieldset className="rule-choices">
      <legend>{words.rule.ask}</legend>
      <div className="rule-parts" data-parts={modes.length}>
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
            <RuleIcon mode={each} />
            <span>
              {words.rules[each].name} <Letters mode={each} />
            </span>
          </label>
        ))}
      </div>
      {children}
    </fieldset>
  );
}
