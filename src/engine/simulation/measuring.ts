/**
 * Lists the classes that compute a run's metrics and record its events. A simulation can run
 * without them, so the worker downloads them separately from the simulator.
 */
import { EventLog } from '../event-log/event-log.ts';
import { WriteRecorder } from '../event-log/write-recorder.ts';
import { Measurer } from '../measure/measurer.ts';

export const measuringObservers = { Measurer, EventLog, WriteRecorder };

export type MeasuringObservers = typeof measuringObservers;
