/**
 * Above a run that somebody else shared: what they call it, what may be done with it, and the way from
 * inside another page to the whole one. Above any run that it has other defaults than ours.
 */
import type { ComponentType } from 'react';
import type { WordsLanguage } from '../../../words/load.ts';
import { isAsShipped } from '../../../store/run/main-service.ts';
import { useApp, useShell } from '../../base/context.ts';
import { fetchLate, useLate } from '../../base/late.ts';
import { loadShare } from '../../../words/load-share.ts';
import { compareRules } from '../../base/compare-rules.ts';
import { PageTools } from '../navigation/page-tools.tsx';
import { Sent } from './sent.tsx';
import './share-lent.css';

/** The same moment without the frame around it. */
const whole = (): string => location.href.replace(/\?[^#]*/, '');

/** The component, once it can be drawn at its first render. */
export async function withWords(language: WordsLanguage): Promise<ComponentType> {
  await fetchLate(loadShare, language);
  return Lent;
}

function Lent() {
  const { app, words, system } = useShell();
  const says = useLate(loadShare)?.lent;
  const title = useApp((state) => state.title);
  const locked = useApp((state) => state.lock === 'play');
  const embedded = useApp((state) => state.embedded);
  const comparing = useApp((state) => state.lanes.length > 0);
  const shipped = useApp(({ run }) => isAsShipped(run));
  const sent = useApp((state) => state.sent ?? null);
  if (!says) return null;
  const hasLine = title !== null || locked || embedded || shipped;
  return (
    <aside className="lent" aria-label={says.label} data-locked={locked ? '' : undefined}>
      {hasLine && (
        <div className="lent-line">
          {embedded && <b className="lent-name">{words.app.name}</b>}
          {title !== null && (
            <strong title={title}>
              <bdi>{title}</bdi>
            </strong>
          )}
          {/* The page around it says what it is, and the bar's controls are needed at once. */}
          {sent && embedded && (
            <button type="button" className="link" onClick={() => app.actions.playSent(true)}>
              {says.play}
            </button>
          )}
          {shipped && (
            <button type="button" className="link" onClick={() => app.actions.openPanel('model')}>
              {says.asShipped}
            </button>
          )}
          {locked && (
            <>
              <span className="lent-watch">{says.watch}</span>
              {/* A frame in somebody's page has room for one map, and a line for two ways on. */}
              {!comparing && !embedded && (
                <button
                  type="button"
                  className="link"
                  onClick={() => compareRules(app, system?.record)}
                >
                  {says.compare}
                </button>
              )}
              <button type="button" className="link" onClick={app.actions.unlock}>
                {says.own}
              </button>
            </>
          )}
          {embedded && (
            <a
              href={whole()}
              target="_blank"
              rel="noopener"
              onClick={(event) => {
                // The address is as old as the last save.
                app.save();
                event.currentTarget.href = whole();
              }}
            >
              {says.whole}
            </a>
          )}
          {embedded && <PageTools />}
        </div>
      )}
      {sent && !embedded && <Sent run={sent} says={says} />}
    </aside>
  );
}
