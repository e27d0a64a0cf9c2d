/** Serialises the parts of a run summary that the map shows. Summaries that serialise alike render the same map. */
import type { RunSummary } from '../../app/state/state.ts';

const mapKeyOf = ({
  cuts,
  groups,
  repair,
  election,
  refusing,
  unanswered,
  paidFrom,
  phones,
  faults,
  gathering,
  signs,
  looks,
  serviceSigns,
  replication,
}: RunSummary): string =>
  JSON.stringify([
    cuts,
    groups,
    repair,
    election?.host,
    refusing,
    unanswered,
    paidFrom,
    phones.map(({ client }) => client),
    faults,
    gathering,
    signs,
    looks,
    serviceSigns,
    replication,
  ]);

/** Creates a memoized selector of the run summary. Its result changes only when something shown on the map changes. */
export function stableMapSummary(): (slice: RunSummary) => RunSummary {
  let [seen, shown]: (RunSummary | null)[] = [null, null];
  let looks = '';
  return (slice) => {
    if (shown && slice === seen) return shown;
    seen = slice;
    const now = mapKeyOf(slice);
    if (!shown || now !== looks) shown = slice;
    looks = now;
    return shown;
  };
}
