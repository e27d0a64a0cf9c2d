import { useRef, useState } from 'react';
import type { ReactNode, RefObject } from 'react';
import type { PlacementOptions } from './placement.ts';
import { usePlacement } from './use-placement.ts';
import { usePopupDismissal } from './use-popup.ts';
import './dropdown.css';

const isInAction = (target: EventTarget): boolean =>
  target instanceof Element && target.closest('a, button') !== null;

/**
 * Renders a button that opens a popup with more controls. Pressing a button or link in the popup
 * closes it, but changing a field does not.
 */
export function Dropdown(props: {
  readonly className: string;
  readonly label: ReactNode;
  readonly placement?: Partial<PlacementOptions>;
  readonly buttonRef?: RefObject<HTMLButtonElement | null>;
  readonly children: ReactNode;
}) {
  const [open, setOpen] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  const ownRef = useRef<HTMLButtonElement>(null);
  const button = props.buttonRef ?? ownRef;
  usePopupDismissal(list, {
    isOpen: open,
    trigger: () => button.current,
    onClose: () => setOpen(false),
  });
  usePlacement(list, open ? button : null, {
    preferredSides: ['bottom-start', 'top-start'],
    shrinksToFit: true,
    ...props.placement,
  });
  return (
    <div className={`dropdown ${props.className}`}>
      <button ref={button} type="button" aria-expanded={open} onClick={() => setOpen(!open)}>
        {props.label}
      </button>
      {open && (
        <div
          ref={list}
          className="dropdown-list"
          role="presentation"
          // Focus the dropdown's button before the click is handled. If the click opens a dialog,
          // that dialog will return the focus here when it closes. It could not return the focus to
          // the clicked item, which disappears with the list.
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
