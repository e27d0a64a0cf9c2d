import type { CustomInspection } from '../../../engine/internal.ts';
import { loadProblemMessages } from '../../../ui/text/problems/load.ts';
import { protocolWarningText } from '../../../ui/text/protocol-problem.ts';
import { FactTable, TitledTable } from '../../../ui/kit/facts.tsx';
import { useLazy } from '../../../ui/kit/lazy.ts';
import type { ProtocolInspectorProps } from '../protocol.ts';
import './inspector.css';

const code = (text: string | number) => <code>{text}</code>;

function Warnings({ warnings }: Pick<CustomInspection, 'warnings'>) {
  const problems = useLazy(loadProblemMessages);
  return (
    problems &&
    warnings.map((warning, at) => (
      <p key={at} role="note">
        {protocolWarningText(problems, warning)}
      </p>
    ))
  );
}

/**
 * Shows the state of a replica that runs the user's own protocol. Each row shows one value,
 * labelled with the expression that the user's code would use to read it.
 */
export function CustomProtocolInspector({ inspectorContext, inspection }: ProtocolInspectorProps) {
  if (inspection?.protocol !== 'custom') return null;
  const {
    id,
    state,
    disk,
    versions,
    keyCount,
    listLength,
    lastEntries,
    timers,
    printed,
    warnings,
  } = inspection as CustomInspection;
  const { custom: text } = inspectorContext.textContext.inspectorText;
  const firstShown = listLength - lastEntries.length;
  const rows: readonly (readonly [string, string | number])[] = [
    ['node.id', id],
    ['node.state', state],
    ['node.disk', disk],
    ...(keyCount > versions.length ? [['node.keys().length', keyCount] as const] : []),
    ...versions.map(({ key, json }) => [`node.get('${key}')`, json] as const),
    ...lastEntries.map((json, at) => [`node.list.get(${firstShown + at})`, json] as const),
    [text.timers, timers],
  ];
  return (
    <div className="custom-inspector">
      {warnings.length > 0 && <Warnings warnings={warnings} />}
      <FactTable caption={text.state} facts={rows.map(([label, value]) => [label, code(value)])} />
      {printed.length > 0 && (
        <TitledTable
          caption={text.printed}
          headers={['node.now', 'node.log']}
          rows={printed
            .map((line, at) => ({ id: at, cells: [line.now, code(line.text)] }))
            .toReversed()}
        />
      )}
    </div>
  );
}
