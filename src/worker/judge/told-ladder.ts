/** A ladder as the page tells it: each proof is already an explanation. */
import {
  isRegisterAt,
  ladderOf,
  ladderOfRecorded,
  ladderOfTransactions,
  operationsOf,
  transactionsOf,
} from '../../engine/index.ts';
import type {
  ConsistencyModel,
  Copies,
  Ladder,
  OperationRecord,
  Proof,
  RecordedOperation,
  Rung,
  Scenario,
} from '../../engine/index.ts';
import { explainCausal, explainTransactions } from '../../records/explain.ts';
import type { Explanation } from '../../records/explain.ts';
import type { JudgedRecord } from '../../records/judge.ts';
import { isUnchecked } from '../../records/models.ts';
import type { ReadRecord } from '../../records/record.ts';

export interface ToldRung extends Omit<Rung, 'proof'> {
  readonly explanation: Explanation | null;
}

export interface ToldLadder extends Omit<Ladder, 'rungs'> {
  readonly rungs: Readonly<Record<ConsistencyModel, ToldRung>>;
}

/** Of the run on screen; who did what, the page knows better than any notation. */
export function toldOfRun(
  all: readonly OperationRecord[],
  { services }: Pick<Scenario, 'services'>,
  copies: Copies,
): ToldLadder {
  // No rung says anything of what is no register.
  const positions = [...all.keys()].filter((at) => {
    const { service, op } = all[at]!;
    return isRegisterAt(services[service]!, op.key);
  });
  const history = positions.length === all.length ? all : positions.map((at) => all[at]!);
  const operations = history.map(
    ({ process, op, invokedIndex, finishedIndex }, at): RecordedOperation => ({
      index: positions[at]!,
      process,
      f: op.f,
      key: op.key,
      asked: null,
      answered: null,
      type: 'ok',
      call: invokedIndex,
      end: finishedIndex < 0 ? Infinity : finishedIndex,
    }),
  );
  const ladder = told(ladderOf(history, { copies }), (proof) => explainCausal(proof, operations));
  if (history === all) return ladder;
  const rungs = Object.entries(ladder.rungs).map(([model, rung]) => [
    model,
    { ...rung, operations: rung.operations.map((at) => positions[at]!) },
  ]);
  return { ...ladder, rungs: Object.fromEntries(rungs) as ToldLadder['rungs'] };
}

/** Of an imported history; null: it is not of registers, or cannot be read. */
export function toldOfImported(record: ReadRecord, judged: JudgedRecord): ToldLadder | null {
  if (record.kind === 'transactions') {
    const transactions = transactionsOf(record.sessions);
    const explain = (proof: Proof): Explanation => explainTransactions(proof, transactions);
    return told(ladderOfTransactions(transactions), explain);
  }
  if (record.kind === 'broken' || judged.kind !== 'history') return null;
  const { judgement, explanation, init } = judged;
  const { model } = judgement;
  if (model === 'causal' || isUnchecked(model)) return null;
  const ladder = ladderOfRecorded({ ...record.history, init }, { ...judgement, model });
  const operations = operationsOf(record.history.events);
  const found = ladder && told(ladder, (proof) => explainCausal(proof, operations));
  if (!found) return null;
  // What is wrong with it in real time has been told.
  const linearizable = { ...found.rungs.linearizable, explanation };
  return { ...found, rungs: { ...found.rungs, linearizable } };
}

function told({ rungs, ...rest }: Ladder, explain: (proof: Proof) => Explanation): ToldLadder {
  const explained = Object.entries(rungs).map(([model, { proof, ...rung }]) => [
    model,
    { ...rung, explanation: proof && explain(proof) },
  ]);
  return { ...rest, rungs: Object.fromEntries(explained) as ToldLadder['rungs'] };
}
