/** A number that, when clicked, lists the operations it counts. Renders `otherwise` if there are none. */
import type { ReactNode } from 'react';
import { useActions } from '../../kit/context.ts';
import { NumberButton } from '../../kit/buttons.tsx';
import './operations-link.css';

export function OperationsLink({
  n,
  ids,
  children,
  otherwise = null,
}: {
  /** The number of operations that this button lists when clicked. */
  readonly n: number;
  readonly ids: () => readonly number[];
  readonly children: ReactNode;
  readonly otherwise?: ReactNode;
}) {
  const actions = useActions();
  if (n === 0) return otherwise;
  return (
    <NumberButton onClick={() => actions.openPanel('operations', ids())}>{children}</NumberButton>
  );
}
