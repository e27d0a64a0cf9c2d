import type { App } from '../../app/state/app.ts';
import type { CompareMessages } from '../../i18n/compare/en.ts';
import { Shell, useShell } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';
import { SettingsButton } from '../../screen/mode/mode.tsx';
import { ComparisonModeSelect } from './mode-select.tsx';
import { ComparedModeName } from './mode-name.tsx';

interface TabProps {
  readonly says: CompareMessages;
  readonly inSight: number;
  readonly go: (index: number) => void;
}

export function SystemTabs({ apps, ...tabProps }: TabProps & { readonly apps: readonly App[] }) {
  const shell = useShell();
  return (
    <div className="lanes-turns only-phone">
      {apps.map((each, index) => (
        <Shell key={index} value={{ ...shell, app: each, page: shell.app }}>
          <SystemTab {...tabProps} index={index} of={apps.length} />
        </Shell>
      ))}
    </div>
  );
}

function SystemTab(props: TabProps & { readonly index: number; readonly of: number }) {
  const { says: text, inSight: visibleIndex, go, index, of } = props;
  const n = index + 1;
  const isVisible = index === visibleIndex;
  return (
    <div className="lane-turn" data-current={isVisible ? '' : undefined}>
      <button type="button" aria-current={isVisible} onClick={() => go(index)}>
        <ComparedModeName />
        <span className="sr-only">{`, ${text.system({ n, of })}`}</span>
      </button>
      {isVisible && (
        <span className="lane-choice">
          <ToolIcon kind="down" />
          <ComparisonModeSelect says={text} n={n} />
        </span>
      )}
      {isVisible && <SettingsButton iconOnly />}
    </div>
  );
}
