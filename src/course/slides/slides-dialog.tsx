import { useLayoutEffect, useRef } from 'react';
import { Button, QuietButton } from '../../ui/kit/buttons.tsx';
import type { Slide } from './capture.ts';
import { svgDataUrl } from './png.ts';
import type { SlidesMessages } from './text/en.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';
import './slides-dialog.css';

export type SlidesStatus =
  | { readonly kind: 'working'; readonly share?: number }
  | { readonly kind: 'failed' }
  | { readonly kind: 'deck'; readonly slides: readonly Slide[] };

export function SlidesDialog(props: {
  readonly text: SlidesMessages;
  readonly status: SlidesStatus;
  readonly onClose: () => void;
}) {
  const { text, status, onClose } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    dialog.current!.showModal();
    // Keep key presses from reaching the page, whose keyboard shortcuts would change the run.
    dialog.current!.addEventListener('keydown', (event) => event.stopPropagation());
  }, []);
  const printPages = async (): Promise<void> => {
    await Promise.allSettled(
      Array.from(dialog.current!.querySelectorAll('img'), (image) => image.decode()),
    );
    print();
  };
  return (
    <dialog
      ref={dialog}
      className="slides-dialog"
      aria-label={text.title}
      data-status={status.kind}
      onClose={onClose}
    >
      <div className="slides-head">
        <output {...ANNOUNCED_PROPS}>
          {status.kind === 'deck'
            ? text.pages({ pageCount: status.slides.length })
            : text[status.kind]}
        </output>
        {status.kind === 'working' && <progress aria-label={text.working} value={status.share} />}
        {status.kind === 'deck' && (
          <Button onClick={() => void printPages()}>{text.printOrPdf}</Button>
        )}
        <QuietButton onClick={onClose}>
          {status.kind === 'working' ? text.cancel : text.close}
        </QuietButton>
      </div>
      {status.kind === 'deck' && (
        <div className="slides-pages">
          {status.slides.map(({ svg, description }, index) => (
            <img key={index} src={svgDataUrl(svg)} alt={description} />
          ))}
        </div>
      )}
    </dialog>
  );
}
