/** Makes a panel modal: the page under it becomes inert, and Escape closes it. The header stays usable. */
import { useEffect } from 'react';
import { useActions, useApp } from '../context.ts';

export function useModalPanel(covers: boolean): void {
  const { openPanel } = useActions();
  const page = useApp((state) => state.page);
  useEffect(() => {
    if (!covers) return undefined;
    const below = [...document.querySelectorAll('.stage, .page, .striped, .lent, .skip-links')];
    const onKeyDown = ({ key, defaultPrevented, target }: KeyboardEvent): void => {
      // If the key was pressed in a nested dialog, let Escape close only that dialog.
      const isNested = target instanceof Element && target.closest('dialog dialog') !== null;
      if (key === 'Escape' && !defaultPrevented && !isNested) openPanel(page);
    };
    for (const part of below) part.setAttribute('inert', '');
    document.addEventListener('keydown', onKeyDown);
    return () => {
      for (const part of below) part.removeAttribute('inert');
      document.removeEventListener('keydown', onKeyDown);
    };
  }, [covers, openPanel, page]);
}
