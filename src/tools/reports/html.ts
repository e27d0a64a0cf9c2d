import styles from './report.css?raw';
import { reportRootElement } from './report.ts';
import type { Report, ReportNode } from './report.ts';

const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (mark) => `&#${mark.charCodeAt(0)};`);

function markup(node: ReportNode): string {
  if (typeof node === 'string') return escaped(node);
  const attributes = Object.entries(node.attributes).map(
    ([name, value]) => ` ${name}="${escaped(String(value))}"`,
  );
  return `<${node.tag}${attributes.join('')}>${node.children.map(markup).join('')}</${node.tag}>`;
}

/** Renders the report as one self-contained HTML file, with no scripts or network requests. */
export const reportToHtml = (report: Report): string => `<!doctype html>
<html lang="${escaped(report.language)}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(report.title)}</title>
<style>
${styles}</style>
${markup(reportRootElement(report))}
</html>
`;
