/** The bar that shows a demo's caption and button while runs are compared side by side. */
import { loadGallery } from '../../../i18n/gallery/load.ts';
import { useScreen, useShell } from '../../../kit/context.ts';
import { useLazy } from '../../../kit/lazy.ts';
import { useApp } from '../../../kit/context.ts';
import { TryCaption } from './story.tsx';
import { isDemoPlaying } from '../../../app/player/guided.ts';

export function TryBar() {
  const { app, system } = useShell();
  const text = useLazy(loadGallery);
  const isRoom = useScreen(({ isPresenterView }) => isPresenterView);
  const isPlaying = useApp(isDemoPlaying);
  const next = useScreen(({ captionButton }) => captionButton);
  // Hide this bar in presenter view, which has its own keyboard shortcut and caption for demos.
  if (!text || isRoom) return null;
  return (
    <>
      <TryCaption text={text} tries={system?.record.tries ?? []} />
      {(isPlaying || next) && (
        <button
          type="button"
          className="button lanes-try"
          aria-label={isPlaying ? text.skip : next?.name}
          onClick={() => (isPlaying ? app.player.next() : next?.press())}
        >
          {isPlaying ? text.skip : next?.label}
        </button>
      )}
    </>
  );
}
