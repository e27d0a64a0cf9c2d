/** The frame source that the painter polls. Reads the store without subscribing to it. */
import type { OperationRecord } from '../../../engine/index.ts';
import { userOperations } from '../../../store/run/recounts.ts';
import type { App, FlightFrame } from '../../../store/state/app.ts';
import type { Messages } from '../../../i18n/en.ts';
import type { FrameSource } from '../../map/use-painter.ts';
import type { useFlowWords } from '../../text/use-flows.ts';
import { dotsOf } from './dots.ts';

/** Indexes user-initiated operations by id. Only these are labelled, so background ones are skipped. */
const userOperationsById = (
  operations: readonly OperationRecord[],
): ReadonlyMap<number, OperationRecord> =>
  new Map(userOperations(operations).map((one) => [one.id, one]));

export function createFrameSource(
  app: App,
  words: Messages,
  flows?: ReturnType<typeof useFlowWords>,
): FrameSource {
  let epoch = 0;
  let last = 0;
  let known = app.store.getState().slice.operations;
  let operations = userOperationsById(known);
  return () => {
    const frame = app.frame();
    if (!frame) return null;
    // Time went backwards (seek, undo or mode change), so the lost-message crosses are obsolete.
    if (frame.time < last) epoch += 1;
    last = frame.time;
    const { scenario, slice, speed, openingStep, playing } = app.store.getState();
    if (slice.operations !== known) {
      known = slice.operations;
      operations = userOperationsById(known);
    }
    const customLabel = (flight: FlightFrame) => flows?.format.flightLabel(flows, flight, slice);
    const { factor } = speed;
    // The opening has not introduced the protocols.
    // Where signs have tags, names would hide them: there only a pause shows names.
    const named =
      openingStep === null && (!playing || (factor < 1 && !slice.flows && !slice.contributions));
    return {
      dots: dotsOf({ frame, scenario, operations, words, factor, named, said: customLabel }),
      epoch,
    };
  };
}
