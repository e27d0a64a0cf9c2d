/** A printable report as plain data. The app renders it with React, and the CLI writes it as HTML. */

export interface ReportElement {
  readonly tag: string;
  /** Attributes by their HTML names. The app's Content Security Policy forbids `style`. */
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly ReportNode[];
  /**
   * If this element shows a count of operations, the ids of those operations, so that the UI can
   * list them.
   */
  readonly countedOperations?: readonly number[];
}

/** A node of a report: an element, or a string of plain text, which is never parsed as markup. */
export type ReportNode = ReportElement | string;
type Child = ReportNode | false | null | undefined | readonly Child[];

const flat = (child: Child): ReportNode[] =>
  Array.isArray(child) ? child.flatMap(flat) : child ? [child as ReportNode] : [];

/** Builds an element: `el('p.note', text)` is `<p class="note">`. Flattens lists and omits empty children. */
export function el(selector: string, ...children: readonly Child[]): ReportElement {
  const [tag = '', ...classes] = selector.split('.');
  const attributes = classes.length > 0 ? { class: classes.join(' ') } : {};
  return { tag, attributes, children: flat(children) };
}

const withAttributes = (
  element: ReportElement,
  attributes: ReportElement['attributes'],
): ReportElement => ({ ...element, attributes: { ...element.attributes, ...attributes } });

export const section = (heading: string, ...children: readonly Child[]): ReportElement =>
  el('section', el('h2', heading), children);

export const bullets = (items: readonly Child[]): ReportElement =>
  el('ul', ...items.map((item) => item && el('li', item)));

/** Builds a table in which each row's first cell is a heading. Cells that are already `td` elements are kept. */
export function table(head: readonly Child[], rows: readonly (readonly Child[])[]): ReportElement {
  const heading = (scope: string, cell: Child) => withAttributes(el('th', cell), { scope });
  const data = (cell: Child) =>
    (cell as ReportElement | null)?.tag === 'td' ? cell : el('td', cell);
  return el(
    'table',
    el('thead', el('tr', ...head.map((cell) => (cell ? heading('col', cell) : el('td'))))),
    el('tbody', ...rows.map(([first, ...rest]) => el('tr', heading('row', first), rest.map(data)))),
  );
}

export interface Report {
  /** The report's language, as a BCP 47 tag. */
  readonly language: string;
  readonly title: string;
  readonly subtitle: string;
  /** The report's pages. Each starts a new A4 sheet, and continues on another if it is too long. */
  readonly pages: readonly (readonly Child[])[];
  readonly footer: string;
}

/** Wraps the report's pages with its title and footer, in the markup that report.css styles. */
export function reportRootElement({
  language,
  title,
  subtitle,
  pages,
  footer,
}: Report): ReportElement {
  const head = el(
    'div.report-head',
    el('div', el('h1', title), el('p', subtitle)),
    el('b', 'CAP Local'),
  );
  const sheets = pages.map((page, i) =>
    el(
      'div.report-page',
      i === 0 && head,
      page,
      i === pages.length - 1 && el('p.report-foot', footer),
    ),
  );
  return withAttributes(el('article.report', sheets), { lang: language });
}
