const load = async () => (await import('./tasks.ts')).createCourseTasks;

/** Maps each of the course's worker tasks to the function that loads its code. */
export const COURSE_TASK_LOADERS = {
  demoPlan: load,
  dial: load,
  grade: load,
  gradeBatch: load,
  lessonReadings: load,
  lessonSeeds: load,
  lessonSettings: load,
  lessonSteps: load,
  liveRows: load,
  trial: load,
};
