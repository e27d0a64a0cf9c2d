import type { PanelSources } from '../panel-types.ts';
import { OperationsPanel } from './operations.tsx';

export const panels: PanelSources = {
  operations: OperationsPanel,
};
