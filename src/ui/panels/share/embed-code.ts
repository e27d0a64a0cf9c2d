/** Generates the HTML for embedding a run in another page. */

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

const escaped = (text: string): string => text.replace(/[&<>"]/g, (letter) => ENTITIES[letter]!);

/**
 * A full-width iframe. From 900 px the app shows map and text side by side; below that it stacks them, which needs
 * the height.
 */
export function embedCode(url: string, title: string): string {
  return (
    `<iframe src="${escaped(url)}" title="${escaped(title)}" loading="lazy"` +
    ' allow="fullscreen; clipboard-write; web-share"' +
    ' style="width: 100%; height: 45rem; max-height: 100vh; border: 0"></iframe>'
  );
}
