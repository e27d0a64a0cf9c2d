import { createElement } from 'react';
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { framed } from '../../report/report.ts';
import type { Report, ReportNode } from '../../report/report.ts';
import '../../report/report.css';
import './report-print.css';

export function rendered(node: ReportNode): ReactNode {
  if (typeof node === 'string') return node;
  const { class: className, ...others } = node.attributes;
  return createElement(node.tag, { className, ...others }, ...node.children.map(rendered));
}

/** While this is mounted, printing the page prints the report and nothing else. It does not show on screen. */
export function PrintedReport({ report }: { readonly report: Report }) {
  return createPortal(<div className="printed">{rendered(framed(report))}</div>, document.body);
}
