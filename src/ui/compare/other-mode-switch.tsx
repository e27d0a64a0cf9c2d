import { useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { useActions, useApp } from '../kit/context.ts';
import { useModeName } from '../choices/controls.ts';

/**
 * Renders the checkbox that shows or hides how the same run would go in the other replication mode.
 */
export function OtherModeSwitch(props: { readonly label: (p: { mode?: string }) => string }) {
  const { setShowOtherMode } = useActions();
  const [isOn, mode] = useApp(useShallow((state) => [state.showOtherMode, state.otherMode?.mode]));
  const name = useModeName(mode);
  // The switch is hidden if it is on but there is no other mode to show. Track the focus, so that
  // the switch does not disappear while it is focused.
  const [hasFocus, setFocus] = useState(false);
  if (isOn && !mode && !hasFocus) return null;
  return (
    <label className="other-mode-switch">
      <input
        type="checkbox"
        checked={isOn}
        onChange={() => setShowOtherMode(!isOn)}
        onFocus={() => setFocus(true)}
        onBlur={() => setFocus(false)}
      />
      {props.label(name ? { mode: name } : {})}
    </label>
  );
}
