/** The observers that measure and log a run. A simulation works without them, so they can load later. */
import { EventLog } from '../event-log/event-log.ts';
import { WriteRecorder } from '../event-log/write-recorder.ts';
import { Measurer } from '../measure/measurer.ts';

export const measuringObservers = { Measurer, EventLog, WriteRecorder };

export type MeasuringObservers = typeof measuringObservers;
