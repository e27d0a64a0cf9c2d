import type { ReactNode } from 'react';
import { StandingMark } from './marks.tsx';
import type { ModelStatus } from './model-status.ts';

export function ModelListItem(props: {
  readonly id: string;
  readonly standing: ModelStatus;
  readonly name: string;
  readonly term: string;
  readonly means: string;
  /** The consistency model's check result, as text. */
  readonly stands: string;
  /** The evidence, shown only if the model is violated. */
  readonly children: ReactNode;
}) {
  const { id, standing, name, term, means, stands, children } = props;
  return (
    <li data-promise={id} data-standing={standing}>
      <StandingMark standing={standing} />
      <div>
        <b>{term}</b> <small>({name})</small>
        <p className="second">{means}</p>
        <p className="standing">{stands}</p>
        {standing === 'broken' && children}
      </div>
    </li>
  );
}
