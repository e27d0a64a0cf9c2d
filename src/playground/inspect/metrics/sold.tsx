import { loadProofMessages } from '../../../ui/proof/text/load.ts';
import { useApp } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';
import { StockSalesSummary } from '../why/proof/merged-run.tsx';
import { Heading } from '../heading.tsx';

export function OversoldSection() {
  const isStock = useApp(({ summary }) => summary.stockSales !== null);
  const text = useLazy(isStock ? loadProofMessages : null);
  if (!isStock || !text) return null;
  return (
    <>
      <Heading>{text.merged.stock}</Heading>
      <StockSalesSummary text={text} />
    </>
  );
}
