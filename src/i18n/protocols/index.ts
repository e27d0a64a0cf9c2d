/** Display names of all modes that a service can run in. */
import type { Language } from '../../engine/internal.ts';
import { dynamo } from './dynamo.ts';
import { raft } from './raft.ts';
import type { ModeLabels } from './record.ts';

const MODE_LABELS = { ...raft, ...dynamo };
type Called = Readonly<Record<keyof typeof MODE_LABELS, ModeLabels>>;

export const modeLabelsIn = (language: Language): Called =>
  Object.fromEntries(
    Object.entries(MODE_LABELS).map(([mode, says]) => [mode, says[language]]),
  ) as Called;
