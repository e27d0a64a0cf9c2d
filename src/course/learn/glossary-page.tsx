/** All glossary entries, collapsed. `?glossary=quorum` expands that entry. */
import { useEffect, useRef, useState } from 'react';
import { pageLocationInUrl } from '../../app/state/page-place.ts';
import { GLOSSARY_TERMS } from '../../ui/text/glossary-terms.ts';
import { loadGlossaryText } from './glossary/text/load.ts';
import type { GlossaryMessages } from './glossary/text/en.ts';
import { useShell } from '../../ui/kit/context.ts';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { LearnPageLayout } from './learn-page.tsx';
import { GlossaryEntry, GlossaryTermName } from './glossary/entry.tsx';
import { panelTitle } from '../../ui/kit/registry.ts';

export function GlossaryPage() {
  const messages = usePanelChunk(loadGlossaryText);
  return messages && <Glossary text={messages} />;
}

function Glossary({ text }: { readonly text: GlossaryMessages }) {
  const { language } = useShell();
  const [addressed] = useState(() => pageLocationInUrl('glossary'));
  const start = useRef<HTMLElement>(null);
  useEffect(() => {
    start.current?.focus();
    start.current?.scrollIntoView();
  }, []);
  return (
    <LearnPageLayout title={panelTitle('glossary', language)}>
      <div className="glossary-terms">
        {GLOSSARY_TERMS.map((term) => (
          <details key={term} className="panel-row glossary-fold" open={term === addressed}>
            <summary ref={term === addressed ? start : null}>
              <GlossaryTermName text={text} term={term} />
            </summary>
            <GlossaryEntry text={text} term={term} />
          </details>
        ))}
      </div>
    </LearnPageLayout>
  );
}
