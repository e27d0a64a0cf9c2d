export { CellsPanel } from './cells-panel.tsx';
export { IntroPanel } from '../../../views/lessons/definitions.tsx';
export { PartsPanel } from './parts-panel.tsx';
export { SolutionPanel } from './solution-panel.tsx';
