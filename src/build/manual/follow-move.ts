/**
 * Redirects an old URL of the manual to its new location. This script runs in the browser, on pages
 * that have moved or have had a section moved. See moved.ts.
 */
const linkFor = (anchor: string) =>
  document.querySelector<HTMLAnchorElement>(`[data-moved="${CSS.escape(anchor)}"]`);

function follow(): void {
  const link = linkFor(location.hash.slice(1)) ?? linkFor('');
  if (link) location.replace(link.href);
}

follow();
addEventListener('hashchange', follow);
