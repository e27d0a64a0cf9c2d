export { HistoriesPanel } from './histories-panel.tsx';
export { ConsistencyModelsPanel } from './consistency-models-panel.tsx';
export { handleFileDrag } from './file-drag.ts';
