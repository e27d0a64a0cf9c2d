import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { useApp, useMessages } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { OperationTable } from './operations.tsx';
import { FigureRequests } from './requests.tsx';

/** Maximum rows listed; background traffic produces more than can be read or rendered at once. */
const MOST_ROWS = 200;

export function OperationsPanel() {
  const figure = useApp((state) => state.figure);
  return figure ? (
    <FigureRequests key={JSON.stringify(figure)} filter={figure} />
  ) : (
    <ListedOperations />
  );
}

function ListedOperations() {
  const words = useMessages();
  const [listed, operations] = useApp(
    useShallow((state) => [state.listed, state.slice.operations]),
  );
  const shown = useMemo(() => {
    const wanted = new Set(listed);
    return operations.filter((one) => wanted.has(one.id));
  }, [listed, operations]);
  return (
    <Panel title={words.operations.title}>
      <p className="second">
        {shown.length === 0 ? words.operations.none : words.operations.of({ n: shown.length })}
      </p>
      {shown.length > MOST_ROWS && (
        <p className="second">{words.operations.newest({ n: MOST_ROWS })}</p>
      )}
      <OperationTable operations={shown.slice(-MOST_ROWS)} />
    </Panel>
  );
}
