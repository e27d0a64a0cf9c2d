export { CardPanel, IntroPanel } from './card.tsx';
export { CellsPanel } from './cells-panel.tsx';
export { InterviewPanel } from './interview-panel.tsx';
export { LearnPanel } from './learn-panel.tsx';
export { PartsPanel } from './parts-panel.tsx';
export { RecapPanel } from './recap-panel.tsx';
