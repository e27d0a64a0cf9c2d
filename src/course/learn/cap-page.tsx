/**
 * Shows the essay on the CAP theorem as a page of the app, so that it is also available offline and
 * in the single-file build. An address such as `?cap=proof` opens the essay at that section.
 */
import { useEffect, useRef, useState } from 'react';
import { browserFigurePorts } from '../figure/run/browser-ports.ts';
import { pageLocationInUrl } from '../../app/state/page-place.ts';
import type { Language } from '../../ui/text/load.ts';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { Essay } from '../essay/essay.tsx';
import { LiveFigure } from '../essay/live-figure.tsx';
import type { LiveFigureProps } from '../essay/live-figure.tsx';
import { loadEssayText } from '../essay/text/load.ts';
import { loadFigureServices } from '../figure/figure.tsx';
import { observeNearViewport } from '../figure/when-near.ts';
import { LearnPageLayout } from './learn-page.tsx';

async function load(language: Language) {
  const [text, host] = await Promise.all([
    loadEssayText(language),
    loadFigureServices(language, browserFigurePorts(), location.href.replace(/[?#].*$/s, '')),
  ]);
  return { text, host };
}

export function CapEssayPage() {
  const { text, host } = usePanelChunk(load) ?? {};
  const isShown = text !== undefined;
  useEffect(() => {
    const heading = isShown ? document.getElementById(pageLocationInUrl('cap')) : null;
    heading?.focus({ preventScroll: true });
    heading?.scrollIntoView();
  }, [isShown]);
  if (!text || !host) return null;
  return (
    <LearnPageLayout title={text.title} introduction={text.subtitle}>
      <Essay
        text={text}
        siteUrl={host.siteUrl}
        Heading="h3"
        renderFigure={(figure) => <LazyFigure host={host} figure={figure} />}
      />
    </LearnPageLayout>
  );
}

/**
 * Renders an interactive figure only once it comes near the viewport, and an empty placeholder
 * until then.
 */
function LazyFigure(props: LiveFigureProps) {
  const place = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  useEffect(
    () => observeNearViewport(place.current!, () => setNear(true), place.current!.closest('main')),
    [],
  );
  return isNear ? <LiveFigure {...props} /> : <div className="run-figure" ref={place} />;
}
