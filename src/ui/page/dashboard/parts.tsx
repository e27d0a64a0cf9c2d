/** What the three rows have in common: a heading, figures that open their operations, the other mode's figure. */
import type { ReactNode } from 'react';
import type { OperationRecord } from '../../../engine/index.ts';
import type { Slice } from '../../../store/state/state.ts';
import { useApp, useShell } from '../../base/context.ts';
import { linkTerms } from '../../base/terms.tsx';
import type { Grade } from '../../told/figures.ts';
import type { View } from './view.ts';

export const OTHER_COLOUR = 'var(--led-other)';

export function Row(props: {
  readonly name: 'availability' | 'consistency' | 'latency';
  readonly term: string;
  readonly gloss: string;
  readonly chart: ReactNode;
  readonly children: ReactNode;
}) {
  // The history behind the figures of a replay has not reached the page yet.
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

export function Figure(props: {
  readonly view: View;
  readonly className: string;
  readonly grade?: Grade;
  /** Looked for at the press: a history is long. */
  readonly behind: (slice: Slice) => readonly (OperationRecord | number)[];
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

/** The line stays while there is no other mode, so that nothing moves when it comes. */
export function OtherFigure(props: { readonly view: View; readonly text: ReactNode }) {
  const { other } = props.view;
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
