import { HeadlineFigures } from '../../views/meters/headline-figures.tsx';
import { Writes } from './writes.tsx';

/** The writes in the charts' place, under the figures that must stay in view. */
export function WritesTab() {
  return (
    <>
      <HeadlineFigures />
      <Writes />
    </>
  );
}
