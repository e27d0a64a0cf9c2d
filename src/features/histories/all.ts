export { HistoriesPanel } from './histories-panel.tsx';
export { handleFileDrag } from './file-drag.ts';
