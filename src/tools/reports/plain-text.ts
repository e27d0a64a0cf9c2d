import { reportRootElement } from './report.ts';
import type { Report, ReportElement, ReportNode } from './report.ts';

const isBlock = (node: ReportNode): node is ReportElement =>
  typeof node !== 'string' && !['b', 'strong', 'small', 'code', 'span'].includes(node.tag);

const inline = (node: ReportNode): string =>
  typeof node === 'string'
    ? node
    : node.tag === 'small'
      ? ` [${node.children
          .map(inline)
          .join('')
          .trim()
          .replace(/^\((.*)\)$/, '$1')}]`
      : node.children.map(inline).join('');

/**
 * Returns the width of `text` in terminal columns. Combining marks, such as most Devanagari vowel
 * signs, take no column.
 */
const widthOf = (text: string): number => text.replace(/\p{Mn}/gu, '').length;

function tableLines({ children }: ReportElement): string[] {
  const rows = children
    .flatMap((part) => (part as ReportElement).children)
    .map((row) => (row as ReportElement).children.map(plainTextLines));
  const widths = rows[0]!.map((_, at) => Math.max(...rows.flatMap((row) => row[at]!.map(widthOf))));
  return rows.flatMap((row) =>
    Array.from({ length: Math.max(...row.map(({ length }) => length)) }, (_, line) =>
      row
        .map(({ [line]: text = '' }, at) => `  ${text}${' '.repeat(widths[at]! - widthOf(text))}`)
        .join('')
        .trimEnd(),
    ),
  );
}

export function plainTextLines(node: ReportNode): string[] {
  if (!isBlock(node)) return [inline(node)];
  if (node.tag === 'table') return tableLines(node);
  if (node.children.some(isBlock)) return node.children.filter(isBlock).flatMap(plainTextLines);
  const text = node.children.map(inline).join('');
  if (node.tag === 'h2' || node.attributes['class'] === 'report-foot') return ['', text];
  return [node.tag === 'li' ? `  - ${text}` : text];
}

export const reportToPlainText = (report: Report): string =>
  `${plainTextLines(reportRootElement(report)).join('\n')}\n`;
