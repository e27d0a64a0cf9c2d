/** Words a run in one sentence: the worst that happened, and the faults that did it. */
import type { State } from '../../../app/state/state.ts';
import { countedIn, failuresIn, lossesIn } from './counted.ts';
import { faultsOf, harmsOf } from './harm.ts';
import type { Fault, Harm } from './harm.ts';
import type { StoryMessages } from './text/en.ts';

function settingOf(faults: readonly Fault[]): keyof StoryMessages['settings'] {
  const isPartitioned = faults.some(({ kind }) => kind === 'partition');
  // A partition stands for its cables, and stays the same fault when its sides change.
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

export function bannerText({ banner, settings, results, blame }: StoryMessages, state: State) {
  const counted = countedIn(state.summary);
  const lost = lossesIn(counted);
  const { failed } = failuresIn(counted);
  const wrong = counted.anomalies;
  const worst = (): readonly [string, ...Harm['kind'][]] => {
    if (failed > 2 * wrong)
      return [results.failed({ count: failed, downCount: counted.down }), 'failed'];
    if (lost > 0) return [results.lost({ count: lost }), 'lost'];
    return wrong > 0 ? [results.wrong({ count: wrong }), 'wrong', 'lost'] : [results.fine];
  };
  const [result, ...kinds] = worst();
  const { since, until } = counted.window;
  const harms = harmsOf(state).filter(
    ({ kind, at, faults }) =>
      kinds.includes(kind) &&
      at >= since &&
      // The window also counts the anomalies that its faults caused after the repair.
      (at < (until ?? Infinity) || (kind !== 'failed' && faults.length > 0)),
  );
  const blamed = [...new Set(harms.flatMap(({ faults }) => faults))];
  const setting = settingOf(blamed.length > 0 ? blamed : faultsOf(state));
  const hasOtherCause = setting !== 'none' && harms.some(({ faults }) => faults.length === 0);
  return banner({
    setting: settings[setting],
    result: hasOtherCause ? blame[blamed.length > 0 ? 'some' : 'none']({ result }) : result,
  });
}
