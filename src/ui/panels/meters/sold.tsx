import { loadProof } from '../../../i18n/catalogues.ts';
import { useApp } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';
import { Stock } from '../../proof/merged-run.tsx';
import { Heading } from './drawer-parts.tsx';

export function OversoldSection() {
  const isStock = useApp(({ slice }) => slice.sold !== null);
  const text = useLazy(isStock ? loadProof : null);
  if (!isStock || !text) return null;
  return (
    <>
      <Heading>{text.merged.stock}</Heading>
      <Stock says={text} />
    </>
  );
}
