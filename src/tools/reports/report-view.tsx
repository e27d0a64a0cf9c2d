import { createElement } from 'react';
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { reportRootElement } from './report.ts';
import type { Report, ReportNode } from './report.ts';
import './report.css';
import './report-print.css';

/**
 * Renders a report as React elements. `heading` is the tag to use instead of `h2`. If the function
 * `linked` is given, it is used to render each count of operations as a link.
 */
export function renderReportNode(
  node: ReportNode,
  heading = 'h2',
  linked?: (counts: readonly number[], text: ReactNode) => ReactNode,
): ReactNode {
  if (typeof node === 'string') return node;
  const { class: className, ...others } = node.attributes;
  const children = node.children.map((child) => renderReportNode(child, heading, linked));
  if (node.countedOperations && linked) return linked(node.countedOperations, children);
  return createElement(
    node.tag === 'h2' ? heading : node.tag,
    { className, ...others },
    ...children,
  );
}

/** Renders a report that is invisible on screen. While it is mounted, printing the page prints only the report. */
export function PrintedReport({ report }: { readonly report: Report }) {
  return createPortal(
    <div className="printed">{renderReportNode(reportRootElement(report))}</div>,
    document.body,
  );
}
