import { safeguardsHidingBug } from '../../../app/run/bugs.ts';
import type { InjectedBugName } from '../../../app/run/bugs.ts';
import { QuietButton } from '../../../ui/kit/buttons.tsx';
import { useApp, useShell } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';
import { safeguardNames } from '../../../ui/wording/safeguards.ts';
import { loadSafeguardMessages } from './text/load.ts';

/**
 * Lists the safeguards that would mask the effect of an injected bug, with a button that switches
 * them off.
 */
export function MaskingSafeguardsNote({ bug }: { readonly bug: InjectedBugName }) {
  const { app, words } = useShell();
  const text = useLazy(loadSafeguardMessages);
  const scenario = useApp((state) => state.scenario);
  const hiding = safeguardsHidingBug(bug, scenario);
  if (!text || hiding.length === 0) return null;
  const names = safeguardNames(
    words,
    hiding.map(({ id }) => id),
  );
  return (
    <div className="mistake-show">
      <p className="second">{text.hidesBug({ names })}</p>
      <QuietButton
        onClick={({ currentTarget }) => {
          // Move the focus to the selected bug, because this button is about to be unmounted.
          currentTarget.closest('fieldset')?.querySelector<HTMLElement>(':checked')?.focus();
          app.actions.changeSettings(hiding.flatMap(({ toggle }) => toggle));
        }}
      >
        {text.switchOff({ names })}
      </QuietButton>
    </div>
  );
}
