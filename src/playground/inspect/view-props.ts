import type { InspectMessages } from './text/en.ts';

export interface InspectViewProps {
  readonly text: InspectMessages;
}
