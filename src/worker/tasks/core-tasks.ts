import '../../entries/systems.ts';
import type { TaskTable } from '../../engine/internal.ts';
import { measureSample } from './sample.ts';
import type { SampleRequest } from './sample.ts';
import { buildTraceFile } from './trace-file.ts';
import type { TraceFileInput } from './trace-file.ts';

export const createCoreTasks = () =>
  ({
    sample: (sample: SampleRequest) => [measureSample(sample)],
    traceFile: (input: TraceFileInput) => [buildTraceFile(input)],
  }) satisfies TaskTable;
