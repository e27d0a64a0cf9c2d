/** The exports of this folder that ../internal.ts re-exports to the rest of the app. */
export {
  UPSTREAM_DEFAULTS,
  type NamedUpstreamDefault,
  type UpstreamDefaultId,
} from './as-shipped.ts';
export { valueAtPath } from './assign.ts';
export { CONFLICTS_SETTING_PATH, conflictSettingOf, type ConflictRule } from './conflict-rule.ts';
export { expandCrowd } from './crowd.ts';
export { protocolSourceOf, protocolSourcesIn, withProtocol } from './custom-protocol.ts';
export { DEFAULTED_FIELDS } from './defaults.ts';
export {
  checkChange,
  isRegisterKey,
  actionSpecsOfKey,
  needsReplicatedLog,
  readResultOf,
} from './key-operations.ts';
export { idsAbsentFromLayout, playedInterventions, withoutAbsentTargets } from './layout/absent.ts';
export {
  layoutsOfIncreasingSize,
  isAllowedLayout,
  isDefaultLayout,
  layoutName,
  layoutSettingValue,
  replicaLayoutOf,
  totalReplicaCount,
  type ReplicaLayout,
} from './layout/counts.ts';
export {
  FIRST_LEADER_SETTING_PATH,
  LAYOUT_LIMITS,
  LAYOUT_MAPS,
  REPLICAS_SETTING_PATH,
  replicasSettingOf,
} from './layout/maps.ts';
export { isReplicationFactorPath, settingsChangedByLayout } from './layout/settings.ts';
export { mumbai } from './library/mumbai.ts';
export {
  EMPTY_RESOLUTION,
  PAYMENT_TRIGGER_POINTS,
  interventionAsPlayed,
  latestMissedIntervention,
  applyResolutionToRun,
  lastTimeSimulationsMatch,
  withoutPaymentTrigger,
  type MissedIntervention,
  type InterventionResolution,
} from './meaning.ts';
export { oneWayBlockIntervention } from './one-way.ts';
export {
  UPSTREAM_DEFAULTS_SETTING_PATH,
  HEDGED_REQUESTS_SETTING_PATH,
  isBlockchainMode,
  usesUpstreamDefaults,
  modeAt,
  modeOf,
  modePreset,
  modesOfProtocol,
  protocolSettingsOf,
  resolveService,
  resolveServiceInMode,
  runsUserCode,
} from './presets.ts';
export { checkRunReferences } from './references/check.ts';
export { canSwitchMidRun, isModeCompatibleWithPolicy, hasPolicy } from './references/policies.ts';
export {
  cachedJson,
  isSameExceptInterventions,
  isSameRun,
  isSameRunPart,
  lastTimeInterventionsMatch,
} from './same.ts';
export {
  CONSISTENCY_LEVEL_NAMES,
  findNameProblem,
  parseRun,
  parseRunWithValidScenario,
  parseScenario,
  scenarioProblems,
  scenarioSchema,
  parseDraftScenario,
} from './schema.ts';
export { supportsSerialLevels, serialLevelIn } from './serial.ts';
export {
  LOSS_PROBABILITY_SCALE,
  parseSetInterventionPath,
  formatSetInterventionPath,
  type SetInterventionTarget,
  type SettableProperty,
} from './set-path.ts';
export {
  latestPartition,
  withNamedSides,
  partitionSideAtSite,
  partitionSidesOf,
  type PeriodWithNamedSides,
  type SideWithAvailability,
  type HostSide,
} from './sides.ts';
export { strategyOf } from './strategies.ts';
export { STRATEGY_SETTING_PATH } from './strategy-path.ts';
export { TRAFFIC_SETTING_PATH, TRAFFIC_CROWDS, isTrafficLevel, trafficLevelOf } from './traffic.ts';
export * from './types.ts';
export {
  isMergingWalletKey,
  keySettingsOf,
  valueKindOfKey,
  type StoredValueKind,
} from './value-kind.ts';
