/** What the painter polls once a frame: it reads the application without subscribing to it. */
import type { OperationRecord } from '../../../engine/index.ts';
import { madeByHand } from '../../../store/run/recounts.ts';
import type { App, FlightFrame } from '../../../store/state/app.ts';
import type { Messages } from '../../../words/en.ts';
import type { FrameSource } from '../../map/use-painter.ts';
import type { useFlowWords } from '../../told/use-flows.ts';
import { dotsOf } from './dots.ts';

/** Only what hands did is labelled; a crowd's thousands are not looked up. */
const byHand = (operations: readonly OperationRecord[]): ReadonlyMap<number, OperationRecord> =>
  new Map(madeByHand(operations).map((one) => [one.id, one]));

export function createFrameSource(
  app: App,
  words: Messages,
  flows?: ReturnType<typeof useFlowWords>,
): FrameSource {
  let epoch = 0;
  let last = 0;
  let known = app.store.getState().slice.operations;
  let operations = byHand(known);
  return () => {
    const frame = app.frame();
    if (!frame) return null;
    // Time ran backwards: a scrub, an undo or another rule. Old crosses say nothing any more.
    if (frame.time < last) epoch += 1;
    last = frame.time;
    const { scenario, slice, speed, beat, playing } = app.store.getState();
    if (slice.operations !== known) {
      known = slice.operations;
      operations = byHand(known);
    }
    const said = (flight: FlightFrame) => flows?.format.flightLabel(flows, flight, slice);
    const { factor } = speed;
    // The opening has not introduced the protocols.
    // Where signs have tags, names would hide them: there only a pause shows names.
    const named =
      beat === null && (!playing || (factor < 1 && !slice.flows && !slice.contributions));
    return { dots: dotsOf({ frame, scenario, operations, words, factor, named, said }), epoch };
  };
}
