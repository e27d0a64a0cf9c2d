import type { ReactNode } from 'react';

export type Fact = readonly [label: string, value: ReactNode];

export function FactTable({
  caption,
  facts,
}: {
  readonly caption: string;
  readonly facts: readonly Fact[];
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
  readonly heads: readonly string[];
  readonly rows: readonly { readonly id: string | number; readonly cells: readonly ReactNode[] }[];
}

/** A table preceded by its caption as a heading, and by the optional explanation `means`. */
export function TitledTable({ means, ...table }: RowTableProps & { readonly means?: string }) {
  return (
    <>
      <h3>{table.caption}</h3>
      {means && <p className="second">{means}</p>}
      <RowTable {...table} />
    </>
  );
}

export function RowTable({ caption, heads, rows }: RowTableProps) {
  return (
    <div className="table-place">
      <table>
        <caption className="sr-only">{caption}</caption>
        <thead>
          <tr>
            {heads.map((head) => (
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
