import { useStore } from 'zustand';
import { useShell } from '../../ui/kit/context.ts';
import { getProtocolWorkbench } from './workbench.ts';

/** Returns the workbench (the controller of the protocol editor) and its current state. */
export function useWorkbench() {
  const workbench = getProtocolWorkbench(useShell().app);
  return { workbench, ...useStore(workbench.store) };
}
