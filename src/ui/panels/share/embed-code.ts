const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

const escaped = (text: string): string => text.replace(/[&<>"]/g, (letter) => ENTITIES[letter]!);

/** A full-width iframe. It is tall because, below 900 px wide, the app stacks the map above the text. */
export function embedCode(url: string, title: string): string {
  return (
    `<iframe src="${escaped(url)}" title="${escaped(title)}" loading="lazy"` +
    ' allow="fullscreen; clipboard-write; web-share"' +
    ' style="width: 100%; height: 45rem; max-height: 100vh; border: 0"></iframe>'
  );
}
