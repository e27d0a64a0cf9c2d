/** Leads released addresses to their successors. A static host cannot redirect, and never sees an anchor. */

/** The new address of each old anchor of a page. `''` stands for the page itself, if it is gone. */
type Anchors = Readonly<Record<string, string>>;
export type Moves = Readonly<Record<string, Anchors>>;

/** Hidden links, of which follow-move.ts follows the one that the address names. */
export function movedLinks(anchors?: Anchors): string {
  if (!anchors) return '';
  const links = Object.entries(anchors).map(
    ([anchor, href]) => `<a hidden data-moved="${anchor}" href="${href}"></a>`,
  );
  return `${links.join('')}\n<script type="module" src="moved.js"></script>`;
}

export const movedPage = (anchors: Anchors): string => `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="robots" content="noindex" />
    <title>CAP Local manual</title>
    <link rel="icon" href="../icon.svg" />
  </head>
  <body>
    <a href="${anchors['']}">This page has moved.</a>
    ${movedLinks(anchors)}
  </body>
</html>
`;
