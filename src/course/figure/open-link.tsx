import type { FigureMessages } from './text/en.ts';

/** A link that opens a figure's run in the full app, in a new tab. */
export function OpenInAppLink(props: {
  readonly host: { readonly siteUrl: string; readonly text: FigureMessages };
  readonly fragment: string;
  /**
   * Returns the URL fragment of the run with the reader's changes. It is called just before the
   * link is followed.
   */
  readonly latest?: () => string;
}) {
  const { siteUrl, text } = props.host;
  const update = ({ currentTarget }: { currentTarget: HTMLAnchorElement }): void => {
    if (props.latest) currentTarget.href = `${siteUrl}#${props.latest() || props.fragment}`;
  };
  return (
    <a
      className="run-figure-open"
      href={`${siteUrl}#${props.fragment}`}
      data-slide="omit"
      target="_blank"
      rel="noopener"
      title={text.openMeans}
      onPointerDown={update}
      onClick={update}
    >
      {text.open}
      <svg viewBox="0 0 12 12" aria-hidden="true">
        <path d="M2 10l8-8M4 2h6v6" />
      </svg>
    </a>
  );
}
