/**
 * The public API of the library `cap-local/engine`. It exports exactly what docs/api.md lists. The
 * app itself imports engine/internal.ts instead.
 */
export { BUILT_IN } from './entries/systems.ts';
export { modelReportOfRun } from './engine/analysis/run-report.ts';
export type { Judgement } from './engine/checker/judgement.ts';
export { modelReportOfRecorded } from './engine/checker/model-report.ts';
export type { ModelReport, ModelReportOptions } from './engine/checker/model-report.ts';
export { judgeLinearizable, type JudgeOptions } from './engine/checker/search/judge.ts';
export { judgeIsolation, type IsolationJudgement } from './engine/checker/transactional.ts';
export type { OperationRecord } from './engine/history/history.ts';
export type { RecordedEvent, RecordedHistory } from './engine/history/recorded.ts';
export { overall } from './engine/measure/availability.ts';
export { latencies, type OperationLatencies } from './engine/measure/latency.ts';
export type { Availability, Measures } from './engine/measure/measures.ts';
export { SECOND, type Micros } from './engine/model.ts';
export { loadSandbox } from './engine/protocol/custom/load.ts';
export { ProtocolError, type ProtocolProblem } from './engine/protocol/custom/problem.ts';
export { builtIn } from './engine/run/built-in.ts';
export { createSimulation, parseRun, parseScenario } from './engine/run/library.ts';
export { resolveScenario } from './engine/run/resolve.ts';
export { respelledScenario } from './engine/run/respell.ts';
export { withProtocol } from './engine/scenario/custom-protocol.ts';
export { mumbai } from './engine/scenario/library/mumbai.ts';
export {
  ENGINE_REVISION,
  type Intervention,
  type Run,
  type Scenario,
} from './engine/scenario/types.ts';
export type { SimulationOptions } from './engine/simulation/options.ts';
export type { Simulation } from './engine/simulation/simulation.ts';
export type { Parsed, Problem } from './engine/validation/problem.ts';
