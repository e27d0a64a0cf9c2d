import { useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useCloseOutside } from './use-close-outside.ts';
import './dropdown.css';

const isInAction = (target: EventTarget): boolean =>
  target instanceof Element && target.closest('a, button') !== null;

/** A button that reveals further controls. Pressing a button or link among them closes it; changing a field does not. */
export function Dropdown(props: {
  readonly className: string;
  readonly label: ReactNode;
  readonly children: ReactNode;
}) {
  const [open, setOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  useCloseOutside(root, open, () => setOpen(false));
  return (
    <div
      ref={root}
      className={`dropdown ${props.className}`}
      onBlur={({ currentTarget, relatedTarget }) => {
        if (relatedTarget && !currentTarget.contains(relatedTarget)) setOpen(false);
      }}
    >
      <button ref={button} type="button" aria-expanded={open} onClick={() => setOpen(!open)}>
        {props.label}
      </button>
      {open && (
        <div
          className="dropdown-list"
          role="presentation"
          // The focus moves first, so that a dialog which the press opens returns it to a button that still exists.
          onClickCapture={({ target }) => {
            if (isInAction(target)) button.current?.focus();
          }}
          onClick={({ target }) => {
            if (isInAction(target)) setOpen(false);
          }}
        >
          {props.children}
        </div>
      )}
    </div>
  );
}
