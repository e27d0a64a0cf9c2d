/**
 * The entry point of the page at `?figure`, which shows a single figure for embedding in an iframe.
 */
import { createRoot } from 'react-dom/client';
import { browserFigurePorts } from './run/browser-ports.ts';
import { parseFigureFragment } from './run/figure-run.ts';
import { preferredLanguage } from '../../app/persistence/browser-language.ts';
import { waitForFonts } from '../../ui/kit/fonts.ts';
import { Figure, loadFigureServices } from './figure.tsx';
import { attachAnnouncer } from '../../ui/shell/access/announcer.ts';

export async function showFigurePage(container: Element): Promise<void> {
  const { search, hash, href } = location;
  const content = parseFigureFragment(hash.slice(1));
  const link = typeof content === 'string' ? null : content.link;
  // Prefer the language given in the link, so that the figure matches the page that embeds it.
  const language = link?.language ?? preferredLanguage(navigator.languages) ?? 'en';
  const [host] = await Promise.all([
    loadFigureServices(language, browserFigurePorts(), href.replace(/[?#].*$/s, '')),
    waitForFonts(language),
  ]);
  const page = document.documentElement;
  page.lang = language;
  if (link?.title) document.title = link.title;
  container.replaceChildren();
  page.classList.remove('returning');
  createRoot(container).render(
    <main>
      <h1 className="sr-only">{link?.title ?? host.words.app.title}</h1>
      <Figure host={host} address={search + hash} />
    </main>,
  );
  attachAnnouncer();
  addEventListener('hashchange', () => location.reload());
}
