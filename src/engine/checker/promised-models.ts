/** Judges transactions by the models that their database promises, as Elle's `:consistency-models` does. */
import { operationsOf } from '../history/recorded.ts';
import type { RecordedHistory } from '../history/recorded.ts';
import type { IsolationModel } from './isolation-models.ts';
import type { JudgeOptions } from './search/judge.ts';
import { readsApartFromWrites, unitsOf } from './search/reads-from.ts';
import { SerialOrder, stepsFor } from './search/serial-order.ts';
import { SEARCHES, rulesOut, weaker } from './serial/anomalies.ts';
import type { AnomalyName, Counted, Isolation } from './serial/anomalies.ts';
import { dependenciesOf } from './serial/judge.ts';
import { ListAppendAnalysis } from './serial/list-append.ts';
import { transactionOf } from './steps.ts';
import { judgeIsolation, witnessOf } from './transactional.ts';
import type { IsolationJudgement } from './transactional.ts';
import type { Verdict } from './verdict.ts';

/** A model as an isolation level, and the order that its snapshots must also respect. */
function definitionOf(model: IsolationModel): readonly [level: Isolation, order: Counted] {
  if (model === 'strong-snapshot-isolation') return ['snapshot-isolation', '-realtime'];
  if (model === 'strong-session-snapshot-isolation') return ['snapshot-isolation', '-process'];
  if (model === 'strong-serializable') return ['strict-serializable', ''];
  // The two differ only in predicate reads, which these histories do not have.
  return [model === 'repeatable-read' ? 'serializable' : model, ''];
}

export const needsRealTime = (model: IsolationModel): boolean =>
  definitionOf(model).some((part) => part === 'strict-serializable' || part === '-realtime');

function forbids(model: IsolationModel, name: AnomalyName): boolean {
  const [level, order] = definitionOf(model);
  const isInOrder = order !== '' && (name.endsWith(order) || name.endsWith('-process'));
  return rulesOut(name, level) || (isInOrder && !name.startsWith('G2-item'));
}

/** Whether snapshot isolation holds when each snapshot must include what precedes it in `order`. */
function orderedSnapshots({ model, init, events }: RecordedHistory, order: Counted): Verdict {
  const transactions = operationsOf(events).map(transactionOf);
  if (model === 'list-append') {
    const { edgeFilter } = SEARCHES.find(
      ({ name, counted }) => name === 'G-nonadjacent' && counted === order,
    )!;
    const graph = dependenciesOf(transactions, new ListAppendAnalysis(transactions, init), true);
    return graph.components(edgeFilter).cyclicComponents.length > 0 ? 'violated' : 'ok';
  }
  const units = unitsOf(transactions, init);
  if (typeof units === 'string') return 'unknown';
  const parts = readsApartFromWrites(units, true);
  const found = new SerialOrder(parts, order === '-realtime').run(stepsFor(parts.length));
  return found === null ? 'unknown' : found ? 'ok' : 'violated';
}

function verdictUnder(
  model: IsolationModel,
  history: RecordedHistory,
  found: IsolationJudgement,
): Verdict {
  const [level, order] = definitionOf(model);
  if (history.isUntimed && needsRealTime(model)) {
    const bySession = order ? 'strong-session-snapshot-isolation' : 'strong-session-serializable';
    return verdictUnder(bySession, history, found) === 'violated' ? 'violated' : 'unknown';
  }
  const { verdict, holds = null, isUnproven, anomalies } = found;
  if (verdict !== 'violated') return verdict;
  // A cycle without edges is named after one possible order of blind writes. Another order may satisfy `model`.
  const cycles = anomalies.filter(({ edges }) => edges.length > 0);
  if (weaker(holds, level) !== level || cycles.some(({ name }) => forbids(model, name)))
    return 'violated';
  if (isUnproven) return 'unknown';
  return order === '' ? 'ok' : orderedSnapshots(history, order);
}

export interface PromisedJudgement extends IsolationJudgement {
  /** Those of the promised models that have this verdict. */
  readonly requestedModels: readonly IsolationModel[];
}

/** Every one of `models` must hold. Only the anomalies that one of them forbids are reported. */
export function judgePromised(
  history: RecordedHistory,
  models: readonly IsolationModel[],
  options: JudgeOptions = {},
): PromisedJudgement {
  const found = judgeIsolation(history, options);
  const verdicts = models.map((model) => verdictUnder(model, history, found));
  const verdict = (['violated', 'unknown'] as const).find((one) => verdicts.includes(one)) ?? 'ok';
  const requestedModels = models.filter((_, at) => verdicts[at] === verdict);
  const isStrict = requestedModels.some(
    (model) => definitionOf(model)[0] === 'strict-serializable',
  );
  if (isStrict && verdict === found.verdict) return { ...found, requestedModels };
  const anomalies = found.anomalies.filter(({ name }) =>
    models.some((model, at) => verdicts[at] === 'violated' && forbids(model, name)),
  );
  const isAmbiguous =
    found.isUnproven &&
    unitsOf(operationsOf(history.events).map(transactionOf), history.init) === 'ambiguous';
  const witness = anomalies[0] ? witnessOf(anomalies[0]) : null;
  return {
    ...found,
    verdict,
    requestedModels,
    anomalies,
    witness,
    firstBad: null,
    ...(isAmbiguous && { why: 'undecided' }),
  };
}
