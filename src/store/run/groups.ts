/** What the screen asks of a scenario itself: its service, its levels, who is cut off from whom. */
export { blockOf, strandedSites } from '../../engine/index.ts';
export {
  canDecide,
  groupsOf,
  levelsOf,
  mainService,
  mistakesIn,
  votesOf,
} from '../../worker/run/groups.ts';
export type { Asked } from '../../worker/run/groups.ts';
