import type { ReactNode } from 'react';

export type FactRow = readonly [label: string, value: ReactNode];

/** Renders a two-column table of labels and values. */
export function FactTable({
  caption,
  facts,
}: {
  readonly caption: string;
  readonly facts: readonly FactRow[];
}) {
  return (
    <table className="facts">
      <caption className="sr-only">{caption}</caption>
      <tbody>
        {facts.map(([label, value]) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            <td>{value}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface RowTableProps {
  readonly caption: string;
  readonly headers: readonly string[];
  readonly rows: readonly { readonly id: string | number; readonly cells: readonly ReactNode[] }[];
}

/**
 * Renders a table under a heading that repeats its caption. The optional `description` appears
 * between the two.
 */
export function TitledTable({
  description,
  ...table
}: RowTableProps & { readonly description?: string }) {
  return (
    <>
      <h3>{table.caption}</h3>
      {description && <p className="second">{description}</p>}
      <RowTable {...table} />
    </>
  );
}

/** Renders a table with column headers. The first cell of each row is that row's header. */
export function RowTable({ caption, headers, rows }: RowTableProps) {
  return (
    <div className="table-place">
      <table>
        <caption className="sr-only">{caption}</caption>
        <thead>
          <tr>
            {headers.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, cells: [first, ...others] }) => (
            <tr key={id}>
              <th scope="row">{first}</th>
              {others.map((cell, i) => (
                <td key={i}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
