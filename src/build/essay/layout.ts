/**
 * Builds the HTML document around the prerendered essay. Each figure starts as a static picture (a
 * "still"), and becomes interactive once the app's script has loaded. content-policy.ts adds the
 * Content Security Policy later.
 */
import { extractInlineStyles } from '../first-frame.ts';
import type { RenderedEssay, RenderedEssayPage } from './render.ts';
import { shrinkMarkup, removeUnusedStyles } from './shrink.ts';

/** The files of the main app that the essay's page refers to. */
export interface AppFiles {
  readonly script: string;
  readonly importMap: string;
  /**
   * The URL of the full stylesheet for the interactive figures. The essay's HTML inlines only the
   * styles that the static pictures need.
   */
  readonly figureStyles: string;
  /**
   * The stylesheets that are inlined into the app's index.html. They do not exist as files, so the
   * app's scripts must not request them.
   */
  readonly inlinedStyles: readonly string[];
}

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;');

/**
 * Returns an inline script that fetches the app's script at the reader's first interaction. Until
 * then, the essay's figures are static pictures. The inline script records clicks and drags on
 * them, so that the interactive figures can replay that input once they have loaded.
 */
const loader = (script: string): string => `
const wake = () => import(${JSON.stringify(`../${script}`)}).catch(() => {});
for (const type of ['scroll', 'pointerdown', 'keydown', 'focusin'])
  addEventListener(type, wake, { once: true, passive: true });
for (const figure of document.querySelectorAll('figure')) figure.addEventListener('pointerenter', wake);
if (scrollY > 0) wake();
let presses = 0;
const keep = (control) => {
  control.dataset.pressed = ++presses;
  control.closest('figure').dataset.awaited = '';
  wake();
};
const slide = (input) => {
  input.nextElementSibling.style.insetInlineStart = (100 * (+input.value + 0.5)) / (+input.max + 1) + '%';
  keep(input);
};
addEventListener('click', ({ target }) => {
  const control = target.closest('.essay-still button') ?? target.closest('.essay-still');
  if (control) keep(control);
});
addEventListener('input', ({ target }) => target.closest('.essay-still') && slide(target));
const drag = ({ type, target, buttons, clientX, movementX, movementY }) => {
  const input = target.closest('.essay-still .dial-slider')?.querySelector('input');
  if (!input || (type === 'pointermove' && (!buttons || Math.abs(movementX) <= Math.abs(movementY)))) return;
  const { left, right, width } = input.getBoundingClientRect();
  input.value = Math.floor(((+input.max + 1) * (input.parentElement.dir ? right - clientX : clientX - left)) / width);
  slide(input);
};
for (const type of ['pointermove', 'pointerup']) addEventListener(type, drag);
`;

const THEME = `
try {
  const theme = /"theme":"(light|dark)"/.exec(localStorage.getItem('cap-local'));
  if (theme) document.documentElement.dataset.theme = theme[1];
} catch {}
`;

export function essayHtml(page: RenderedEssayPage, essay: RenderedEssay, app: AppFiles): string {
  const { markup, rules } = extractInlineStyles(shrinkMarkup(page.body));
  const title = escaped(page.title);
  const description = escaped(page.description);
  const alternates = essay.pages.map(
    ({ language, address }) =>
      `<link rel="alternate" hreflang="${language}" href="./${address}" />`,
  );
  return `<!doctype html>
<html lang="${page.language}" data-essay="${app.figureStyles}">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${title}</title>
    <meta name="description" content="${description}" />
    <meta property="og:type" content="article" />
    <meta property="og:title" content="${title}" />
    <meta property="og:description" content="${description}" />
    <meta property="og:image" content="./preview.png" />
    <meta property="og:image:width" content="1200" />
    <meta property="og:image:height" content="630" />
    <meta property="og:image:alt" content="${escaped(page.preview)}" />
    <meta name="twitter:card" content="summary_large_image" />
    ${alternates.join('\n    ')}
    <link rel="icon" href="../icon.svg" type="image/svg+xml" />
    ${app.inlinedStyles.map((file) => `<link disabled rel="stylesheet" href="../${file}" />`).join('')}
    <style>${removeUnusedStyles(markup, essay.styles)}${rules}</style>
    <script>${THEME}</script>
    <script type="importmap">${app.importMap.replaceAll('"./', '"../')}</script>
    <script type="module">${loader(app.script)}</script>
  </head>
  <body>${markup}</body>
</html>
`;
}
