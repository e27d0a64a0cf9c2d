import { useActions, useApp, useMessages } from '../../base/context.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';

const TOOLS = ['share', 'more'] as const;

export function PageTools() {
  const { bar } = useMessages();
  const { openPanel } = useActions();
  const open = useApp((state) => state.panel);
  return TOOLS.map((panel) => (
    <button
      key={panel}
      type="button"
      className="tool page-tool"
      aria-haspopup="dialog"
      aria-expanded={open === panel}
      onClick={() => openPanel(open === panel ? null : panel)}
    >
      <ToolIcon kind={panel} />
      <span className="tool-label">{bar[panel]}</span>
    </button>
  ));
}
