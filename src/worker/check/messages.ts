/** Messages between the page and the checker worker. The worker handles one request at a time. */
import type {
  ReplicaConvergence,
  OperationRecord,
  RecordedModel,
  Run,
  Scenario,
  Verdict,
  IsolationModel,
  Lanes,
} from '../../engine/internal.ts';
import type { Explanation } from '../../formats/history/explain.ts';
import type { JudgedRecord } from '../../formats/history/check.ts';
import type { WrittenFormat } from '../../formats/history/write.ts';
import type { ListDelta } from '../shared/summary-delta.ts';
import type { ExplainedModelReport } from './explained-report.ts';
import type { InvariantReport } from './invariant-results.ts';

export type { Explanation, JudgedRecord, WrittenFormat };

/** The verdict on one history in an imported file; `broken` if it could not be parsed. */
export type HistoryFinding = Verdict | 'broken';

/** What the user said about a history, in place of what the file declares or its operations suggest. */
export interface CheckChoices {
  readonly model?: RecordedModel;
  /** The initial value, as typed. */
  readonly initialValue?: string;
  readonly claimedIsolation?: IsolationModel | undefined;
  readonly ignoredFields?: readonly string[];
}

export interface FileQuestion {
  readonly kind: 'file';
  readonly file: Blob;
  readonly name: string;
  readonly choices: CheckChoices;
  /** If set, only the history with this index is checked, but against every consistency model. */
  readonly onlyIndex: number | null;
}

export type ToJudge =
  | FileQuestion
  /** Updates the worker's copy of the current run's operations, which later requests use. */
  | { readonly kind: 'operations'; readonly delta: ListDelta<OperationRecord> }
  /** Request to export the current run's client history as a file. */
  | {
      readonly kind: 'write';
      readonly scenario: Scenario;
      readonly run: Run;
      readonly format: WrittenFormat;
    }
  /** Request to check the current run against every consistency model. */
  | {
      readonly kind: 'check-models';
      readonly convergence: ReplicaConvergence;
      readonly scenario: Scenario;
    };

export interface JudgedHistory {
  readonly indexInFile: number;
  readonly finding: HistoryFinding;
  readonly judged: JudgedRecord;
  readonly choices: CheckChoices;
  /** Null if the history has no times, and until it is checked in detail. */
  readonly lanes: Lanes | null;
  /** The data models (such as register) that support this history's operations. Empty if the user chose a model. */
  readonly compatibleModels: readonly RecordedModel[];
}

export interface HistoryReport {
  /** Results per consistency model. Null unless the history is of registers, the only data type they apply to. */
  readonly modelReport: ExplainedModelReport | null;
  readonly invariants: readonly InvariantReport[];
}

export type CheckFailure = 'unreadable' | 'broke';

export type FromJudge =
  | {
      readonly kind: 'judged';
      /** The histories checked since the last message, up to a limit per verdict. `countByFinding` has the totals. */
      readonly histories: readonly JudgedHistory[];
      readonly countByFinding: Readonly<Record<HistoryFinding, number>>;
      /**
       * Progress from 0 to 1. `fractionRead` is the share of the file read so far; `fractionExplained` that of the current
       * history for which a valid order has been found.
       */
      readonly fractionRead: number;
      readonly fractionExplained: number;
    }
  | { readonly kind: 'report'; readonly report: HistoryReport }
  | { readonly kind: 'done' }
  | { readonly kind: 'written'; readonly text: Blob }
  | { readonly kind: 'failed'; readonly why: CheckFailure; readonly detail: string };
