/** On a phone one system is in sight: each by its rule, for a thumb that goes to and fro between them. */
import type { App } from '../../../store/state/app.ts';
import type { LaneMessages } from '../../../words/load-lanes.ts';
import { Shell, useShell } from '../../base/context.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { RuleChoice } from './rule-choice.tsx';
import { RuleName } from './rule-name.tsx';

interface Turning {
  readonly says: LaneMessages;
  readonly inSight: number;
  readonly go: (index: number) => void;
}

export function Turns({ apps, ...turning }: Turning & { readonly apps: readonly App[] }) {
  const shell = useShell();
  return (
    <div className="lanes-turns only-phone">
      {apps.map((each, index) => (
        <Shell key={index} value={{ ...shell, app: each, page: shell.app }}>
          <Turn {...turning} index={index} of={apps.length} />
        </Shell>
      ))}
    </div>
  );
}

function Turn(props: Turning & { readonly index: number; readonly of: number }) {
  const { says, inSight, go, index, of } = props;
  const n = index + 1;
  const isInSight = index === inSight;
  return (
    <div className="lane-turn" data-current={isInSight ? '' : undefined}>
      <button type="button" aria-current={isInSight} onClick={() => go(index)}>
        <RuleName />
        <span className="sr-only">{`, ${says.system({ n, of })}`}</span>
      </button>
      {isInSight && (
        <span className="lane-choice">
          <ToolIcon kind="down" />
          <RuleChoice says={says} n={n} />
        </span>
      )}
    </div>
  );
}
