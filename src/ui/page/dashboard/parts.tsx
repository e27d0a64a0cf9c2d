import type { ReactNode } from 'react';
import type { OperationRecord } from '../../../engine/index.ts';
import type { RunSummary } from '../../../store/state/state.ts';
import { useApp, useShell } from '../../base/context.ts';
import { linkTerms } from '../../base/terms.tsx';
import type { Grade } from '../../text/figures.ts';
import type { DashboardView } from './view.ts';

export const OTHER_COLOUR = 'var(--led-other)';

export function DashboardRow(props: {
  readonly name: 'availability' | 'consistency' | 'latency';
  readonly term: string;
  readonly gloss: string;
  readonly chart: ReactNode;
  readonly children: ReactNode;
}) {
  // Disable the row during a replay, because the operations behind its figures are not available yet.
  const isFilling = useApp((state) => state.replayed !== null);
  return (
    <section className="live-row" data-row={props.name} aria-label={props.term} inert={isFilling}>
      <div className="live-figures">
        <h2>
          {linkTerms(props.term)} <small>{props.gloss}</small>
        </h2>
        {props.children}
      </div>
      {props.chart}
    </section>
  );
}

export function DashboardFigure(props: {
  readonly view: DashboardView;
  readonly className: string;
  readonly grade?: Grade;
  /** Returns the operations that the figure counts. Called only on click, as the history can be long. */
  readonly behind: (slice: RunSummary) => readonly (OperationRecord | number)[];
  readonly children: ReactNode;
}) {
  const { store, actions } = useShell().app;
  const open = (): void => {
    const found = props.behind(store.getState().slice);
    actions.openPanel(
      'operations',
      found.map((one) => (typeof one === 'number' ? one : one.id)),
    );
  };
  return (
    <button
      type="button"
      className={props.className}
      data-grade={props.grade}
      title={props.view.says.showOperations}
      onClick={open}
    >
      {props.children}
    </button>
  );
}

/**
 * Shows the metric's value under the other consistency mode, or `note` if no mode is being compared. Renders even when
 * empty, to avoid a layout shift.
 */
export function OtherFigure(props: {
  readonly view: DashboardView;
  readonly text: ReactNode;
  readonly note?: string | undefined;
}) {
  const { other } = props.view;
  if (!other && props.note) return <p className="live-other live-note">{props.note}</p>;
  return (
    <p className="live-other">
      {other && !other.isBehind && props.text && (
        <>
          {other.name}: {props.text}
        </>
      )}
    </p>
  );
}
