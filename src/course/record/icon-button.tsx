import { ToolIcon } from '../../ui/kit/icons/icons.tsx';
import type { ToolIconKind } from '../../ui/kit/icons/icons.tsx';

/**
 * A button with only an icon. It uses `aria-disabled` instead of `disabled`, so it keeps the focus
 * while disabled. For example, a keyboard user can move a step to the top of the list and back
 * without losing the focus.
 */
export function IconButton(props: {
  readonly icon: ToolIconKind;
  readonly label: string;
  readonly className?: string;
  readonly isDisabled?: boolean;
  readonly onPress: () => void;
}) {
  const { icon, label, className = '', isDisabled, onPress } = props;
  return (
    <button
      type="button"
      className={`record-icon ${className}`}
      aria-label={label}
      title={label}
      aria-disabled={isDisabled}
      onClick={isDisabled ? undefined : onPress}
    >
      <ToolIcon kind={icon} />
    </button>
  );
}
