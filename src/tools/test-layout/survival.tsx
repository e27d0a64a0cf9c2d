/**
 * The main result on the page "Test a layout": a headline, the smallest change that would improve
 * the layout, and a table of the failures that it survives.
 */
import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { SECOND } from '../../engine/internal.ts';
import { FAILURE_FAMILIES } from '../model.ts';
import type { Run } from '../../engine/internal.ts';
import type { FailureFamily, FailureOutcome } from '../model.ts';
import {
  failureCaseText,
  failureText,
  survivalRowText,
  timeoutsText,
} from '../reports/survival.ts';
import type { SiteTable, SurvivalSummary } from '../reports/survival.ts';
import { Button, LinkButton, QuietButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { Select } from '../../ui/kit/inputs.tsx';
import { leaveLayoutPage } from './layout-page.tsx';
import { MeasurementProgress } from './progress.tsx';
import type { MeasurementProgressState } from './use-measurement.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';
import './survival.css';

interface SurvivalProps {
  readonly label: string;
  /**
   * The result to show. Until there is a verdict, it has only the table rows that have been
   * measured so far.
   */
  readonly summary: Partial<SurvivalSummary> & Pick<SurvivalSummary, 'wording' | 'goal' | 'table'>;
  readonly progress: MeasurementProgressState;
  readonly canPrint: boolean;
  readonly onGoal: (goal: FailureFamily) => void;
  readonly onApply: (() => void) | null;
  /** Called before the run of a worst case is opened on the map. */
  readonly onWatch?: (run: Run) => void;
}

export function SurvivalResults(props: SurvivalProps) {
  const { wording, headline, reason, change, title, goal, bySite } = props.summary;
  const { text } = wording;
  const { progress } = props;
  const goals = FAILURE_FAMILIES.map((family) => [family, text.families[family]] as const);
  return (
    <>
      <section className="survival" aria-label={props.label}>
        <h3 {...ANNOUNCED_PROPS}>
          {headline ?? (progress.running ? text.measuring : text.stopped)}
        </h3>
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
              {[title ?? text.title, ...text.heads].map((head) => (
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
        {bySite && <BySite {...bySite} />}
        <small>{timeoutsText(text, props.summary.table)}</small>
      </section>
      <div className="survival-controls">
        <label className="survival-goal">
          {text.goal} <Select value={goal} options={goals} onChange={props.onGoal} />
        </label>
        <MeasurementProgress {...progress} />
        <QuietButton disabled={!props.canPrint} onClick={() => print()}>
          {text.print}
        </QuietButton>
      </div>
    </>
  );
}

function BySite({ head, rows }: SiteTable) {
  return (
    <table className="survival-sites">
      <thead>
        <tr>
          {head.map((heading) => (
            <th key={heading} scope="col">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([site, ...cells]) => (
          <tr key={site}>
            <th scope="row">{site}</th>
            {cells.map((cell, i) => (
              <td key={head[i + 1]} data-head={head[i + 1]}>
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Row({ summary, family, onWatch }: SurvivalProps & { readonly family: FailureFamily }) {
  const { text } = summary.wording;
  const row = summary.table.find((candidate) => candidate.family === family);
  const worded = row && survivalRowText(summary.wording, row);
  const { app } = useShell();
  const { actions } = app;
  const watch = (outcome: FailureOutcome): void => {
    onWatch?.(outcome.replay.run);
    leaveLayoutPage(app, failureCaseText(summary.wording, outcome));
    actions.openRun(outcome.replay.run, Math.max(0, outcome.replay.at - SECOND));
    actions.openPanel(null);
    // Play at a fixed speed. The automatic speed would slow down for every write that the test's
    // probe clients make.
    actions.setSpeed(1);
    actions.play(true);
  };
  return (
    <tr>
      <th scope="row">
        {text.families[family]} {family === summary.goal && `(${text.goalMark}) `}
        <small>{worded?.tried ?? '…'}</small>
      </th>
      {text.heads.map((head, i) => {
        const { tone, shown, notes, text: verdict = '…' } = worded?.cells[i] ?? {};
        return (
          <td key={head} data-head={head}>
            <span data-tone={tone}>{verdict}</span>
            {shown && (
              <LinkButton title={text.worst} onClick={() => watch(shown)}>
                {`${text.watch}: ${failureText(summary.wording, shown)}`}
              </LinkButton>
            )}
            {notes?.map((note) => (
              <small key={note}>{note}</small>
            ))}
          </td>
        );
      })}
    </tr>
  );
}

/**
 * The titles of the expanded sections. They are stored here, so that the sections are still
 * expanded when the user returns from the map.
 */
const opened = new Set<string>();

/**
 * A collapsible section. It renders its children only while it is expanded, because some of them
 * start simulations.
 */
export function CollapsibleSection(props: {
  readonly title: string;
  readonly onOpen?: (isOpen: true) => void;
  readonly children: ReactNode;
}) {
  const { title, onOpen, children } = props;
  const [isOpen, setOpen] = useState(opened.has(title));
  useEffect(() => (isOpen ? onOpen?.(true) : undefined), [isOpen, onOpen]);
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
