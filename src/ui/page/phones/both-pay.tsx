import { ToolButton } from '../../base/buttons.tsx';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { useBothPay } from '../../base/use-both-pay.ts';

export function BothPay() {
  const both = useBothPay();
  return (
    both && (
      <ToolButton className="both-pay" onClick={both.press}>
        <ToolIcon kind="together" />
        {both.label}
      </ToolButton>
    )
  );
}
