import type { ReactNode } from 'react';
import { StandingMark } from './marks.tsx';
import type { ModelStatus } from './model-status.ts';

export function ModelListItem(props: {
  readonly id: string;
  readonly status: ModelStatus;
  readonly name: string;
  readonly term: string;
  readonly description: string;
  readonly statusText: string;
  /** The evidence, shown only if the model is violated. */
  readonly children: ReactNode;
}) {
  const { id, status, name, term, description, statusText, children } = props;
  return (
    <li data-promise={id} data-standing={status}>
      <StandingMark status={status} />
      <div>
        <b>{term}</b> <small>({name})</small>
        <p className="second">{description}</p>
        <p className="standing">{statusText}</p>
        {status === 'broken' && children}
      </div>
    </li>
  );
}
