import { useEffect, useRef } from 'react';
import type { ComponentType, ReactNode } from 'react';
import { ToolButton } from './buttons.tsx';
import { useActions, useApp, useMessages, useScreen } from './context.ts';
import { ToolIcon } from './icons/icons.tsx';
import { PanelFrameContext } from './panel/panel.tsx';
import { linkGlossaryTerms } from './terms.tsx';
import { useReportPageDrawn } from './use-page-drawn.ts';
import { useRestorePageViewState } from './use-page-view.ts';
import './page.css';

/**
 * Renders a full page below the header. The class `panel` gives its content the same typography as
 * a side panel.
 */
export function Page(props: {
  readonly title: string;
  readonly introduction?: ReactNode;
  readonly navigation?: ReactNode;
  readonly children: ReactNode;
}) {
  const { bar, buttons } = useMessages();
  const { openPanel } = useActions();
  const page = useApp((state) => state.page);
  const isEmbedded = useApp((state) => state.embedded);
  const isPresenting = useScreen((state) => state.isPresenterView);
  const main = useRef<HTMLElement>(null);
  // Focus the page, so that a screen reader announces it and the keyboard scrolls it.
  useEffect(() => {
    if (!main.current?.contains(document.activeElement)) main.current?.focus();
  }, []);
  useReportPageDrawn();
  useRestorePageViewState(main);
  useEscapeToRun();
  return (
    <main
      ref={main}
      className="panel page"
      data-page={page}
      aria-labelledby="page-title"
      tabIndex={-1}
    >
      <div className="panel-inside">
        <div className="page-head">
          <h2 id="page-title">{props.title}</h2>
          {props.introduction !== undefined && <p>{props.introduction}</p>}
          {props.navigation}
          {(isEmbedded || isPresenting) && (
            <>
              <ToolButton aria-label={bar.share} onClick={() => openPanel('share')}>
                <ToolIcon kind="share" />
              </ToolButton>
              <ToolButton aria-label={buttons.close} onClick={() => openPanel(null)}>
                <ToolIcon kind="close" />
              </ToolButton>
            </>
          )}
        </div>
        {linkGlossaryTerms(props.children)}
      </div>
    </main>
  );
}

/**
 * A selector for elements in which Escape already does something else, such as clearing a search.
 */
const USES_ESCAPE =
  'dialog, textarea, select, input:not([type=radio], [type=checkbox], [type=file])';

/** Makes Escape close the page and return to the run, unless a panel is open on top of the page. */
function useEscapeToRun(): void {
  const { openPanel } = useActions();
  const isOnTop = useApp(({ panel, page }) => panel === page);
  useEffect(() => {
    if (!isOnTop) return undefined;
    const onKeyDown = ({ key, repeat, defaultPrevented, target }: KeyboardEvent): void => {
      if (key !== 'Escape' || repeat || defaultPrevented) return;
      if (!(target instanceof Element && target.closest(USES_ESCAPE))) openPanel(null);
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [isOnTop, openPanel]);
}

/**
 * Wraps a component so that the `Panel` it renders appears as a full page instead of a side panel.
 */
export function withPageFrame(View: ComponentType): ComponentType {
  return function PageView() {
    return (
      <PanelFrameContext value={Page}>
        <View />
      </PanelFrameContext>
    );
  };
}

/** Renders a section of a page, with its heading in the margin. */
export function PageSection(props: {
  readonly id?: string;
  readonly title: string;
  readonly hint?: string | undefined;
  readonly children: ReactNode;
}) {
  return (
    <section className="page-section">
      <div className="page-margin">
        <h3 id={props.id} tabIndex={-1}>
          {props.title}
        </h3>
        {props.hint !== undefined && <p>{props.hint}</p>}
      </div>
      <div>{linkGlossaryTerms(props.children)}</div>
    </section>
  );
}

/** Renders a button in the shape of a card, with a title and an optional hint. */
export function CardButton(props: {
  readonly title: ReactNode;
  readonly hint?: string | undefined;
  readonly onPress: () => void;
}) {
  return (
    <button type="button" className="page-card" onClick={props.onPress}>
      <b>{props.title}</b> {props.hint !== undefined && <small>{props.hint}</small>}
    </button>
  );
}
