import { searchBoard, searchHistory } from './model.ts';
import type { TaskTable } from '../engine/internal.ts';
import { createBoardViewTask } from './model/viewer.ts';

/**
 * Creates the whiteboard's background tasks for one worker. The `whiteboard` task caches its last
 * board, so each worker needs its own instance.
 */
export const createWhiteboardTasks = () =>
  ({ searchBoard, searchHistory, whiteboard: createBoardViewTask() }) satisfies TaskTable;
