import { useStore } from 'zustand';
import { useShell } from '../../ui/kit/context.ts';
import { getProtocolWorkbench } from './workbench.ts';

export function useWorkbench() {
  const workbench = getProtocolWorkbench(useShell().app);
  return { workbench, ...useStore(workbench.store) };
}
