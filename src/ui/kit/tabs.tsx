import { useEffect, useRef } from 'react';
import type { KeyboardEvent } from 'react';

/**
 * Renders a tab list that supports the arrow keys. `panelId` is the id of the element that shows
 * the selected tab's content.
 */
export function Tabs(props: {
  readonly className: string;
  readonly label: string;
  readonly panelId: string;
  readonly names: readonly string[];
  readonly selectedIndex: number;
  readonly onSelect: (index: number) => void;
  /**
   * Whether the selected tab takes the focus on mount. Pass false for tabs that are a permanent
   * part of the screen, rather than part of a panel that has just opened.
   */
  readonly takesFocus?: boolean;
}) {
  const { names, selectedIndex, onSelect, takesFocus = true } = props;
  const selectedTab = useRef<HTMLButtonElement>(null);
  // Focus the tab when it becomes selected. This matters if a link in one tab's content selects
  // another tab. The link is then unmounted, so the focus would otherwise be lost.
  useEffect(() => {
    const tab = selectedTab.current;
    if (selectedIndex >= 0 && (takesFocus || tab?.parentElement!.contains(document.activeElement)))
      tab?.focus({ preventScroll: true });
  }, [selectedIndex, takesFocus]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = { ArrowLeft: selectedIndex - 1, ArrowRight: selectedIndex + 1, Home: 0, End: -1 }[
      event.key
    ];
    if (next === undefined || event.altKey) return;
    event.preventDefault();
    onSelect((next + names.length) % names.length);
  };
  return (
    <div className={props.className} role="tablist" aria-label={props.label}>
      {names.map((name, index) => (
        <button
          key={index}
          ref={index === selectedIndex ? selectedTab : null}
          type="button"
          role="tab"
          className="tab-button"
          aria-selected={index === selectedIndex}
          aria-controls={props.panelId}
          tabIndex={index === selectedIndex ? 0 : -1}
          onClick={() => onSelect(index)}
          onKeyDown={onKeyDown}
        >
          {name}
        </button>
      ))}
    </div>
  );
}
