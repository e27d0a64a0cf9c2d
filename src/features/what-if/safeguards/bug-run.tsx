import type { ScriptedBug } from '../../../engine/internal.ts';
import { loadShortRunMessages } from '../../../i18n/short-run/load.ts';
import { QuietButton } from '../../../kit/buttons.tsx';
import { useShell } from '../../../kit/context.ts';
import { useLazy } from '../../../kit/lazy.ts';
import { playBug } from './short-run.ts';

/** Says what it takes for a bug to do harm, and plays that. */
export function BugShortRun({ bug, label }: { readonly bug: ScriptedBug; readonly label: string }) {
  const shell = useShell();
  const text = useLazy(loadShortRunMessages);
  return (
    text && (
      <div className="mistake-show">
        <QuietButton onClick={() => playBug(shell, bug)}>{label}</QuietButton>
        <p className="second">{text.stories[bug]}</p>
      </div>
    )
  );
}
