/**
 * Redirects URLs from earlier releases of the manual to their new locations. The redirect happens
 * in the browser, because a static host cannot send redirects and never sees the `#anchor` part of
 * a URL.
 */

/**
 * Maps each old anchor of a page to its new URL. The key `''` gives the new URL of the page itself,
 * if the whole page has moved.
 */
type Anchors = Readonly<Record<string, string>>;
/** For each old page of the manual, the new URLs of the page or of its anchors. */
export type ManualRedirects = Readonly<Record<string, Anchors>>;

/**
 * Returns a hidden link for each moved anchor, plus the script (follow-move.ts) that follows the
 * link matching the current URL.
 */
export function renderRedirectLinks(anchors?: Anchors): string {
  if (!anchors) return '';
  const links = Object.entries(anchors).map(
    ([anchor, href]) => `<a hidden data-moved="${anchor}" href="${href}"></a>`,
  );
  return `${links.join('')}\n<script type="module" src="moved.js"></script>`;
}

export const renderRedirectPage = (anchors: Anchors): string => `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="robots" content="noindex" />
    <title>CAP Local manual</title>
    <link rel="icon" href="../icon.svg" />
  </head>
  <body>
    <a href="${anchors['']}">This page has moved.</a>
    ${renderRedirectLinks(anchors)}
  </body>
</html>
`;
