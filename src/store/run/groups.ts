/** Re-exports scenario selectors for the UI: main service, consistency levels and partition groups. */
export { oneWayCutBlock, strandedSites } from '../../engine/index.ts';
export {
  hasVoterMajority,
  groupsOf,
  levelsOf,
  mainService,
  enabledBugs,
  votesOf,
} from '../../worker/shared/groups.ts';
export type { QuorumNeed } from '../../worker/shared/groups.ts';
