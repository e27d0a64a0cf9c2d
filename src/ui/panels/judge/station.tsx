/** One consistency model or invariant, as a station of the line down the page: what it is, what it means, how it stands. */
import type { ReactNode } from 'react';
import { StandingMark } from './marks.tsx';
import type { Standing } from './standing.ts';

export function Station(props: {
  /** Its own name among the models and rules. */
  readonly id: string;
  readonly standing: Standing;
  readonly name: string;
  readonly term: string;
  readonly means: string;
  /** How it stands, in words. */
  readonly stands: string;
  /** What shows that it is broken. */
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
