/** The exports of this folder that ../internal.ts re-exports to the rest of the app. */
export {
  UPSTREAM_DEFAULTS,
  type NamedUpstreamDefault,
  type UpstreamDefaultId,
} from './as-shipped.ts';
export { valueAt } from './assign.ts';
export { expandCrowd } from './crowd.ts';
export { protocolSourceOf, protocolSourcesIn, withProtocol } from './custom-protocol.ts';
export { DEFAULTED_FIELDS } from './defaults.ts';
export {
  checkChange,
  isRegisterAt,
  keyActForms,
  needsLog,
  readResultOf,
} from './key-operations.ts';
export { absentFrom, playedInterventions, withoutAbsent } from './layout/absent.ts';
export {
  growingLayouts,
  isAllowedLayout,
  isUsualLayout,
  layoutName,
  layoutValue,
  replicaLayoutOf,
  replicaTotal,
  type ReplicaLayout,
} from './layout/counts.ts';
export {
  FIRST_LEADER,
  LAYOUT_LIMITS,
  LAYOUT_MAPS,
  REPLICAS,
  replicasSettingOf,
} from './layout/maps.ts';
export { isReplicationFactor, settingsChangedByLayout } from './layout/settings.ts';
export { mumbai } from './library/mumbai.ts';
export {
  AS_LISTED,
  PAYMENT_STOPS,
  asPlayed,
  latestMiss,
  playedRun,
  simulatedAlikeUntil,
  withoutStop,
  type MissedMeaning,
  type Resolution,
} from './meaning.ts';
export { oneWayCutBlock } from './one-way.ts';
export {
  AS_SHIPPED,
  HEDGED_REQUESTS,
  agreesOnBlocks,
  isAsShipped,
  modeAt,
  modeOf,
  modePreset,
  modesOf,
  protocolSettingsOf,
  resolveService,
  resolveServiceInMode,
  runsUserCode,
} from './presets.ts';
export { checkRunReferences } from './references/check.ts';
export { canSwitchMidRun, fitsPolicy, hasPolicy } from './references/policies.ts';
export {
  cachedJson,
  isSameExceptInterventions,
  isSameRun,
  isSameRunPart,
  sameUntil,
} from './same.ts';
export {
  CONSISTENCY_LEVEL_NAMES,
  nameProblem,
  parseRun,
  parseRunOf,
  parseScenario,
  scenarioProblems,
  scenarioSchema,
  unfinishedScenario,
} from './schema.ts';
export { allowsSerial, serialLevelIn } from './serial.ts';
export { SHARES, parseSetPath, setPath, type SetTarget, type SetWhat } from './set-path.ts';
export {
  latestPartition,
  namedPeriods,
  sideAt,
  sidesOf,
  type NamedPeriod,
  type NamedSide,
  type Side,
} from './sides.ts';
export { strategyOf } from './strategies.ts';
export { STRATEGY } from './strategy-path.ts';
export { TRAFFIC, TRAFFIC_CROWDS, isTrafficName, trafficOf } from './traffic.ts';
export * from './types.ts';
export { keyGroupOf, valueKindOfKey, type StoredValueKind } from './value-kind.ts';
