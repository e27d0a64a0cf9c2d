import { useStore } from 'zustand';
import { DECISION_LIMITS } from '../../model.ts';
import { getDecisionStorage } from './state/decision-storage.ts';
import { LinkButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { decisionDraft } from './state/draft.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import { siteName } from '../../reports/decision/text.ts';

/**
 * The maximum number of removed sites that are offered for restoring. Older ones appear as the
 * newer ones are restored.
 */
const MAX_SHOWN_SITES = 3;

/** Shows buttons that put removed sites back into the form. */
export function RemovedSites({ text }: { readonly text: DecideMessages }) {
  const { removals, bringBack } = getDecisionStorage(useShell().app, decisionDraft);
  const { all } = useStore(removals);
  const sites = useStore(decisionDraft.store, ({ file }) => file.sites);
  if (sites.length >= DECISION_LIMITS.sites) return null;
  return all
    .filter((site, at) => [...sites, ...all.slice(0, at)].every(({ id }) => id !== site.id))
    .slice(0, MAX_SHOWN_SITES)
    .map((site) => (
      <div key={site.id}>
        <LinkButton onClick={() => bringBack(site)}>
          {text.answers.bringBack({ name: siteName(text, site.id) })}
        </LinkButton>
      </div>
    ));
}
