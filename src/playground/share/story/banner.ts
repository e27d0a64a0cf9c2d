/**
 * Summarizes a run in one sentence for the banner of a shared link: its worst result, and the
 * faults that caused that result.
 */
import type { State } from '../../../app/state/state.ts';
import { storyOutcomes, countFailures, countLostWrites } from './counted.ts';
import { faultsOf, harmsWithCauses } from './harm.ts';
import type { FaultSpan, Harm } from './harm.ts';
import type { StoryMessages } from './text/en.ts';

function faultPhraseKey(faults: readonly FaultSpan[]): keyof StoryMessages['settings'] {
  const isPartitioned = faults.some(({ kind }) => kind === 'partition');
  // List the kinds of the faults, without counting one fault twice:
  // - If there is a partition, skip the cuts that cause it.
  // - Skip a fault that begins just as another of the same kind ends. That is one fault continuing,
  //   such as a partition whose sides have changed.
  const kinds = faults
    .filter(({ kind }) => kind !== 'cut' || !isPartitioned)
    .filter(
      (fault) => !faults.some(({ kind, until }) => kind === fault.kind && until === fault.since),
    )
    .map(({ kind }) => kind);
  const isMany = kinds.length > 1;
  if (kinds.length === 0) return 'none';
  if (kinds.every((kind) => kind === 'partition')) return isMany ? 'partitions' : 'partition';
  if (kinds.every((kind) => kind === 'crash')) return isMany ? 'crashes' : 'crash';
  if (kinds.toSorted().join() === 'crash,partition') return 'both';
  return isMany ? 'faults' : 'fault';
}

export function storyBannerText({ banner, settings, results, blame }: StoryMessages, state: State) {
  const counted = storyOutcomes(state.summary);
  const lost = countLostWrites(counted);
  const { failed } = countFailures(counted);
  const wrong = counted.anomalies;
  const worst = (): readonly [string, ...Harm['kind'][]] => {
    if (state.summary.snapshot.countsPeople) {
      if (lost > 0) return [results.lost({ count: lost }), 'lost'];
      if (failed > 2 * wrong) return [results.someFailed, 'failed'];
      return wrong > 0 ? [results.someWrong, 'wrong', 'lost'] : [results.fine];
    }
    if (failed > 2 * wrong)
      return [results.failed({ count: failed, downCount: counted.down }), 'failed'];
    if (lost > 0) return [results.lost({ count: lost }), 'lost'];
    return wrong > 0 ? [results.wrong({ count: wrong }), 'wrong', 'lost'] : [results.fine];
  };
  const [result, ...kinds] = worst();
  const { since, until } = counted.window;
  const harms = harmsWithCauses(state).filter(
    ({ kind, at, faults }) =>
      kinds.includes(kind) &&
      at >= since &&
      // Include the harm from before the time window ends. A fault can still cause anomalies after
      // its repair, so include those too, as the totals in `counted` do.
      (at < (until ?? Infinity) || (kind !== 'failed' && faults.length > 0)),
  );
  const blamed = [...new Set(harms.flatMap(({ faults }) => faults))];
  const setting = faultPhraseKey(blamed.length > 0 ? blamed : faultsOf(state));
  const hasOtherCause = setting !== 'none' && harms.some(({ faults }) => faults.length === 0);
  return banner({
    setting: settings[setting],
    result: hasOtherCause ? blame[blamed.length > 0 ? 'some' : 'none']({ result }) : result,
  });
}
