/** Runs in the browser, on a page that has moved or has lost a section. See moved.ts. */
const linkFor = (anchor: string) =>
  document.querySelector<HTMLAnchorElement>(`[data-moved="${CSS.escape(anchor)}"]`);

function follow(): void {
  const link = linkFor(location.hash.slice(1)) ?? linkFor('');
  if (link) location.replace(link.href);
}

follow();
addEventListener('hashchange', follow);
