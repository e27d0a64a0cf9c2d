import { useStore } from 'zustand';
import { DECISION_LIMITS } from '../../engine/internal.ts';
import { loadWork } from '../my-work/text/load.ts';
import { decisionStorageOf } from './state/decision-storage.ts';
import { LinkButton } from '../../kit/buttons.tsx';
import { useShell } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import { draft } from './jobs.ts';

/** Older removals appear as the later ones are brought back. */
const SHOWN = 3;

export function RemovedSites({ nameOf }: { readonly nameOf: (id: string) => string }) {
  const text = useLazy(loadWork);
  const { removals, bringBack } = decisionStorageOf(useShell().app, draft);
  const { all } = useStore(removals);
  const sites = useStore(draft.store, ({ file }) => file.sites);
  if (!text || sites.length >= DECISION_LIMITS.sites) return null;
  return all
    .filter((site, at) => [...sites, ...all.slice(0, at)].every(({ id }) => id !== site.id))
    .slice(0, SHOWN)
    .map((site) => (
      <div key={site.id}>
        <LinkButton onClick={() => bringBack(site)}>
          {text.bringBack({ name: nameOf(site.id) })}
        </LinkButton>
      </div>
    ));
}
