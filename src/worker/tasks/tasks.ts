import { measureDial } from '../../content/dials/runs.ts';
import {
  LessonEvaluator,
  walkLesson,
  SHARED_TASKS,
  measureTrial,
  planDemo,
} from '../../engine/internal.ts';
import type { DialId } from '../../content/dials/dials.ts';
import type { DemoInput, TaskTable, TrialInput } from '../../engine/internal.ts';
import { gradeAnswer, gradeBatch } from '../../formats/homework/grade.ts';
import type { GradeInput } from '../../formats/homework/grade.ts';
import { measureExperiment } from './experiment.ts';
import { tryAllSettings, tryOtherSeeds } from './lessons.ts';
import type { LessonReadingsInput } from './lessons.ts';
import { createIncidentReporter } from './live-incident.ts';
import type { LiveIncidentInput } from './live-incident.ts';
import { createRowMeasurer } from './live-rows.ts';
import type { LiveRowsInput } from './live-rows.ts';
import { measureSample } from './sample.ts';
import type { Sample } from './sample.ts';
import { traceFileOf } from './trace-file.ts';
import type { TraceFileInput } from './trace-file.ts';
import { createBoardViewer } from './whiteboard.ts';

/** The page's tasks, for one worker. `lessonReadings`, `whiteboard` and the live tasks resume that worker's last simulation. */
export function createTasks() {
  const evaluator = new LessonEvaluator();
  const reportIncident = createIncidentReporter();
  const measureRows = createRowMeasurer();
  return {
    ...SHARED_TASKS,
    demoPlan: (input: DemoInput) => [planDemo(input)],
    dial: (id: DialId) => [measureDial(id)],
    experiment: measureExperiment,
    grade: (input: GradeInput) => [gradeAnswer(input)],
    gradeBatch,
    lessonReadings: ({ readingNames, moment, previousMoment }: LessonReadingsInput) => [
      evaluator.read(readingNames, moment, previousMoment),
    ],
    lessonSeeds: tryOtherSeeds,
    lessonSettings: tryAllSettings,
    lessonSteps: walkLesson,
    liveIncident: (input: LiveIncidentInput) => [reportIncident(input)],
    liveRows: (input: LiveRowsInput) => [measureRows(input)],
    sample: (sample: Sample) => [measureSample(sample)],
    traceFile: (input: TraceFileInput) => [traceFileOf(input)],
    trial: (input: TrialInput) => [measureTrial(input)],
    whiteboard: createBoardViewer(),
  } satisfies TaskTable;
}

export type PageTasks = ReturnType<typeof createTasks>;
