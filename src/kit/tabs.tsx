import { useEffect, useRef } from 'react';
import type { KeyboardEvent } from 'react';

/** A strip of tabs that the arrow keys move through. `controls` is the id of their panel. */
export function Tabs(props: {
  readonly className: string;
  readonly label: string;
  readonly controls: string;
  readonly names: readonly string[];
  readonly selected: number;
  readonly onSelect: (index: number) => void;
}) {
  const { names, selected, onSelect } = props;
  const selectedTab = useRef<HTMLButtonElement>(null);
  // Also after a link in one tab has led to another, and has gone with its view.
  useEffect(() => {
    if (selected >= 0) selectedTab.current?.focus({ preventScroll: true });
  }, [selected]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = { ArrowLeft: selected - 1, ArrowRight: selected + 1, Home: 0, End: -1 }[event.key];
    if (next === undefined || event.altKey) return;
    event.preventDefault();
    onSelect((next + names.length) % names.length);
  };
  return (
    <div className={props.className} role="tablist" aria-label={props.label}>
      {names.map((name, index) => (
        <button
          key={index}
          ref={index === selected ? selectedTab : null}
          type="button"
          role="tab"
          aria-selected={index === selected}
          aria-controls={props.controls}
          tabIndex={index === selected ? 0 : -1}
          onClick={() => onSelect(index)}
          onKeyDown={onKeyDown}
        >
          {name}
        </button>
      ))}
    </div>
  );
}
