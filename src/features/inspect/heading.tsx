import type { ReactNode } from 'react';

export function Heading({
  children,
  term,
}: {
  readonly children: ReactNode;
  readonly term?: string;
}) {
  return (
    <h3>
      {term === undefined ? (
        children
      ) : (
        <>
          {term} <small>({children})</small>
        </>
      )}
    </h3>
  );
}
