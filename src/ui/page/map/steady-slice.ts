/** The map follows the network and what signs say, not every answer: slices alike in these are one to it. */
import type { Slice } from '../../../store/state/state.ts';

const onMap = ({
  cuts,
  groups,
  refusing,
  phones,
  faults,
  gathering,
  signs,
  looks,
  serviceSigns,
}: Slice): string =>
  JSON.stringify([
    cuts,
    groups,
    refusing,
    phones.map(({ client }) => client),
    faults,
    gathering,
    signs,
    looks,
    serviceSigns,
  ]);

/** Returns what gives for each slice the first of those that look the same. */
export function steadySlice(): (slice: Slice) => Slice {
  let [seen, shown]: (Slice | null)[] = [null, null];
  let looks = '';
  return (slice) => {
    if (shown && slice === seen) return shown;
    seen = slice;
    const now = onMap(slice);
    if (!shown || now !== looks) shown = slice;
    looks = now;
    return shown;
  };
}
