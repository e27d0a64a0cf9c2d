import { useEffect, useState } from 'react';
import type { Try } from '../../../engine/internal.ts';
import { loadGallery } from '../../../i18n/gallery/load.ts';
import type { GalleryMessages } from '../../../i18n/gallery/en.ts';
import { useActions, useApp, useScreen, useShell, useMessages } from '../../../kit/context.ts';
import { ToolIcon } from '../../../kit/icons/icons.tsx';
import { useLazy } from '../../../kit/lazy.ts';
import { useSubject } from '../../../kit/use-subject.ts';
import { tryTitle, useSaid } from '../../../views/systems/use-said.ts';
import { playDemo } from '../../../views/systems/demo-script.ts';
import { StoryLinks } from './story-links.tsx';
import { isScriptOver, demoIdOf, isDemoPlaying, inLesson } from '../../../app/player/guided.ts';
import './story.css';

export function StoryCard() {
  const shell = useShell();
  const system = shell.system?.hasStory === false ? undefined : shell.system;
  const { openPanel } = useActions();
  const text = useLazy(loadGallery);
  const id = useApp(({ scenario }) => scenario.name);
  const open = useApp(({ panel }) => panel === 'system');
  const isLesson = useApp(inLesson);
  const isRoom = useScreen(({ isPresenterView }) => isPresenterView);
  const name = system ? (system.text['name'] ?? id) : text?.scenarios[id]?.name;
  useSubject(isLesson ? null : (name ?? null));
  // The `key` stops these links from remounting, and losing focus, when the system finishes loading.
  const links = <StoryLinks key="links" />;
  if (!text || !system) return <section>{links}</section>;
  const { tries = [] } = system.record;
  return (
    <section className="system-story" aria-label={text.tries}>
      <button
        type="button"
        className="story-name"
        aria-label={text.ofSystem({ name: name! })}
        aria-expanded={open}
        onClick={() => openPanel(open ? null : 'system')}
      >
        <span className="only-wide">{name}</span>
        <span className="only-phone">{text.tries}</span>
        <ToolIcon kind="down" />
      </button>
      {/* Hide the demo controls in presenter view, which has its own shortcut and caption for demos. */}
      {!isRoom && tries.length > 0 && (
        <>
          <CurrentTry key={id} text={text} tries={tries} />
          <TryCaption text={text} tries={tries} />
        </>
      )}
      {links}
    </section>
  );
}

interface Props {
  readonly text: GalleryMessages;
  readonly tries: readonly Try[];
}

function CurrentTry({ text, tries }: Props) {
  const shell = useShell();
  const shown = useApp((state) => tries.findIndex(({ id }) => id === demoIdOf(state)));
  const isPlaying = useApp(isDemoPlaying);
  // When a demo starts playing, select it here, even if it was started elsewhere in the UI.
  const [{ chosen, followed }, choose] = useState({ chosen: 0, followed: -1 });
  if (followed !== shown) choose({ chosen: shown < 0 ? chosen : shown, followed: shown });
  const one = tries[chosen] ?? tries[0]!;
  const title = tryTitle(shell.system?.text, one.id);
  const canSkip = isPlaying && chosen === shown;
  return (
    <div className="story-try" data-playing={canSkip ? '' : undefined}>
      <p aria-live="polite">
        <span className="story-count">{`${chosen + 1}/${tries.length}`}</span> {title}
      </p>
      <button
        type="button"
        className="button story-show"
        aria-label={canSkip ? text.skip : text.showThis({ title })}
        onClick={() => (canSkip ? shell.app.player.next() : playDemo(shell, one))}
      >
        <span className="only-wide">{canSkip ? text.skip : text.show}</span>
        <span className="only-phone" aria-hidden="true">
          »
        </span>
      </button>
      {tries.length > 1 && (
        <button
          type="button"
          className="button quiet story-next"
          aria-label={text.nextTry}
          onClick={() => choose({ chosen: (chosen + 1) % tries.length, followed })}
        >
          {text.another}
        </button>
      )}
    </div>
  );
}

/** Shows a demo's text in the main caption. When the demo ends, adds a button for the next demo. */
export function TryCaption({ text, tries }: Props) {
  const { app, screen, system } = useShell();
  const { next: label } = useMessages().buttons;
  const caption = useSaid();
  const ended = useApp((state) => (isScriptOver(state) ? demoIdOf(state) : null));
  useEffect(() => {
    if (caption === null) return undefined;
    screen.setState({ captionOverride: caption });
    return () => screen.setState({ captionOverride: null });
  }, [screen, caption]);
  const isEnding = ended !== null && caption !== null;
  useEffect(() => {
    if (!isEnding) return undefined;
    const next = tries[tries.findIndex(({ id }) => id === ended) + 1];
    const press = (): void => {
      // This button is about to be removed, so move the focus elsewhere.
      document.querySelector<HTMLElement>('.story-name')?.focus();
      if (next) playDemo({ app, screen }, next);
      else app.actions.openPanel('systems');
    };
    const name = `${label}: ${next ? tryTitle(system?.text, next.id) : text.all}`;
    screen.setState({ captionButton: { label, name, press } });
    return () => screen.setState({ captionButton: null });
  }, [app, screen, system, text, label, tries, ended, isEnding]);
  return null;
}
