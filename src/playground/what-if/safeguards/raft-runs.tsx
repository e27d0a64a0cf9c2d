import { LinkButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { findFeatureService } from '../../../ui/kit/registry.ts';
import type { SafeguardMessages } from './text/en.ts';

/**
 * Shows links to example runs about the Raft rules that cannot be switched off in the Safeguards
 * tab.
 */
export function RaftRuleLinks({ text }: { readonly text: SafeguardMessages }) {
  const shell = useShell();
  const { actions } = shell.mainApp ?? shell.app;
  const openAnswer = findFeatureService('openSafeguardAnswer');
  if (!openAnswer) return null;
  return (
    <p className="safeguards-runs">
      <LinkButton onClick={() => actions.openLink('two-leaders-4')}>{text.why.yields}</LinkButton>
      {(['lease-with-drifting-clock', 'direct-switch'] as const).map((bug) => (
        <LinkButton key={bug} onClick={() => openAnswer(shell, { bug })}>
          {text.why[bug]}
        </LinkButton>
      ))}
      <LinkButton onClick={() => actions.openLink('figure-8-1')}>{text.why.oldTerm}</LinkButton>
    </p>
  );
}
