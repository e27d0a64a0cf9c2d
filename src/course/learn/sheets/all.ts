export { AllSettingsPanel } from './cells-panel.tsx';
export { IntroPanel } from '../../lesson/views/definitions.tsx';
export { LessonMenuPanel } from './parts-panel.tsx';
export { SolutionPanel } from './solution-panel.tsx';
