/** The first screen of Decide and of Operate: a headline, the smallest change, and what the layout survives. */
import { useState } from 'react';
import type { ReactNode } from 'react';
import type { Micros, Run } from '../../engine/index.ts';
import { FAILURE_FAMILIES, SECOND } from '../../engine/internal.ts';
import type { FailureFamily } from '../../engine/internal.ts';
import { rowText, timeoutsText } from '../../formats/report/survival.ts';
import type { SurvivalSummary } from '../../formats/report/survival.ts';
import type { SurvivalMessages } from '../../i18n/survival/en.ts';
import { Button, LinkButton } from '../../kit/buttons.tsx';
import { useActions } from '../../kit/context.ts';
import { Select } from '../../kit/inputs.tsx';
import './survival.css';

interface SurvivalProps {
  readonly label: string;
  /** Its table may still lack rows. */
  readonly summary: SurvivalSummary;
  readonly onApply: (() => void) | null;
  /** Called before a worst case opens on the map. */
  readonly onWatch?: () => void;
}

export function Survival(props: SurvivalProps) {
  const { wording, headline, reason, change, title } = props.summary;
  const { text } = wording;
  return (
    <section className="survival" aria-label={props.label}>
      <h3 aria-live="polite">{headline}</h3>
      <p className="survival-reason">{reason}</p>
      {change && (
        <div className="survival-change">
          <p>{change}</p>
          {props.onApply && <Button onClick={props.onApply}>{text.change.apply}</Button>}
        </div>
      )}
      <table>
        <thead>
          <tr>
            {[title, ...text.heads].map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {FAILURE_FAMILIES.map((family) => (
            <Row key={family} {...props} family={family} />
          ))}
        </tbody>
      </table>
      <small>{timeoutsText(text, props.summary.table)}</small>
    </section>
  );
}

function Row({ summary, family, onWatch }: SurvivalProps & { readonly family: FailureFamily }) {
  const { text } = summary.wording;
  const row = summary.table.find((one) => one.family === family);
  const worded = row && rowText(summary.wording, row);
  const replay = row?.replay;
  const actions = useActions();
  const watch = (run: Run, at: Micros): void => {
    onWatch?.();
    actions.openRun(run, Math.max(0, at - SECOND));
    actions.openPanel(null);
    // The automatic pace would slow down for each of the probes' writes.
    actions.setSpeed(1);
    actions.play(true);
  };
  return (
    <tr>
      <th scope="row">
        {text.families[family]} {family === summary.goal && `(${text.goalMark}) `}
        <small>{worded?.tried ?? '…'}</small>
      </th>
      {text.heads.map((head, i) => (
        <td key={head} data-head={head}>
          <span data-tone={worded?.cells[i]!.tone}>{worded?.cells[i]!.text ?? '…'}</span>
          {i === 0 && replay && (
            <LinkButton title={text.worst} onClick={() => watch(replay.run, replay.at)}>
              {`${text.watch}: ${worded!.worst}`}
            </LinkButton>
          )}
        </td>
      ))}
    </tr>
  );
}

export function GoalSelect(props: {
  readonly text: SurvivalMessages;
  readonly goal: FailureFamily;
  readonly onChange: (goal: FailureFamily) => void;
}) {
  const { text, goal, onChange } = props;
  const options = FAILURE_FAMILIES.map((one) => [one, text.families[one]] as const);
  return (
    <label className="survival-goal">
      {text.goal} <Select value={goal} options={options} onChange={onChange} />
    </label>
  );
}

/** The folds that are open, so that they still are after a visit to the map. */
const opened = new Set<string>();

/** Renders its children only while it is open, since some of them start runs. */
export function Fold({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}) {
  const [isOpen, setOpen] = useState(opened.has(title));
  const toggle = (open: boolean): void => {
    opened[open ? 'add' : 'delete'](title);
    setOpen(open);
  };
  return (
    <details
      className="survival-fold"
      open={isOpen}
      onToggle={({ currentTarget }) => toggle(currentTarget.open)}
    >
      <summary>{title}</summary>
      {isOpen && children}
    </details>
  );
}
