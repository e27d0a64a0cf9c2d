/**
 * Heuristics that detect that a run is heading for a safety violation, some steps before a checker
 * can prove one. They assume Raft's rules, so another protocol can trigger them and still be
 * correct. They therefore only steer the search for bugs, and never decide a verdict.
 */
import { sharedPrefixLength } from '../../../../engine/measure/raft-safety.ts';
import type { VersionTracker } from './versions.ts';
import type { ReplicaSummary } from './views.ts';
import { isMajority } from '../../../../engine/quorum.ts';

type Replicas = readonly ReplicaSummary[];
type Confirmed = ReadonlySet<number>;

/**
 * A vote that a replica took back, either by changing it or by going back to an earlier term.
 * `term` and `votedFor` are the values from just before that.
 */
export interface VoteRetraction {
  readonly replica: number;
  readonly term: number;
  readonly votedFor: number | null;
}

export const hasRetractedVote = (before: ReplicaSummary, after: ReplicaSummary): boolean =>
  after.term < before.term ||
  (after.term === before.term && before.votedFor !== null && after.votedFor !== before.votedFor);

const leads = ({ role }: ReplicaSummary): boolean => role.includes('lead');
const lastTerm = ({ log }: ReplicaSummary): number => log.at(-1)?.term ?? 0;
const isAsUpToDate = (a: ReplicaSummary, b: ReplicaSummary): boolean =>
  (lastTerm(a) - lastTerm(b) || a.log.length - b.log.length) >= 0;
const holdsForMost = (all: Replicas, has: (replica: ReplicaSummary) => boolean): boolean =>
  isMajority(all.filter(has).length, all.length);
const anyPair = (all: Replicas, holds: (a: ReplicaSummary, b: ReplicaSummary) => boolean) =>
  all.some((a, i) => all.some((b, j) => i !== j && holds(a, b)));
const lacksCommitted = (replica: ReplicaSummary, committer: ReplicaSummary): boolean =>
  sharedPrefixLength(committer.log, replica.log) < committer.commitIndex;

/**
 * Returns true if `replica` lacks an entry that `committer` has committed, and the test could
 * detect the loss of that entry. If the user's code exports `raftState`, the test can detect the
 * loss of any entry. Otherwise it sees only the clients' replies, so the entry must have been
 * confirmed to a client.
 */
const mattersIfLost = (replica: ReplicaSummary, committer: ReplicaSummary, confirmed: Confirmed) =>
  committer.log
    .slice(sharedPrefixLength(committer.log, replica.log), committer.commitIndex)
    .some(({ request }) => replica.isDeclared || confirmed.has(request));

/**
 * Returns true if another candidate could still win the vote that was retracted, so that the
 * replica would vote twice in one term.
 */
function canVoteAgain(all: Replicas, { replica, term, votedFor }: VoteRetraction): boolean {
  const voter = all[replica]!;
  const canStand = (candidate: ReplicaSummary, id: number): boolean =>
    id !== votedFor &&
    (candidate.term < term || (candidate.term === term && candidate.votedFor === id)) &&
    isAsUpToDate(candidate, voter);
  // A second vote is harmful only if the first vote is still in use. That means that `receiver`,
  // the candidate that got the first vote, can still count it.
  const receiver = all[votedFor ?? replica]!;
  const isInUse = voter.term < term || (votedFor !== replica && receiver.term === term);
  return isInUse && voter.term <= term && all.some(canStand);
}

const hasUnelectedLeader = (all: Replicas): boolean =>
  all.some(
    (replica, id) =>
      leads(replica) &&
      !holdsForMost(
        all,
        ({ term, votedFor }) => term > replica.term || (term === replica.term && votedFor === id),
      ),
  );

const canLoseCommitted = (all: Replicas, confirmed: Confirmed): boolean =>
  anyPair(
    all,
    (candidate, committer) =>
      mattersIfLost(candidate, committer, confirmed) &&
      holdsForMost(
        all,
        (voter) => isAsUpToDate(candidate, voter) && !lacksCommitted(candidate, voter),
      ),
  );

/**
 * Returns true if the replicas' current state already violates one of Raft's safety properties,
 * even if no client has seen the effect yet.
 */
const isUnsafe = (all: Replicas, confirmed: Confirmed): boolean =>
  anyPair(all, (a, b) => {
    const firstDifferent = sharedPrefixLength(a.log, b.log);
    if (Math.min(a.commitIndex, b.commitIndex) > firstDifferent && mattersIfLost(a, b, confirmed))
      return true;
    if (leads(a) && leads(b) && a.term === b.term) return true;
    if (leads(a) && a.term >= b.term && mattersIfLost(a, b, confirmed))
      return holdsForMost(all, (follower) => !lacksCommitted(a, follower));
    return a.log.some(({ term }, at) => at >= firstDifferent && term === b.log[at]?.term);
  });

/**
 * Returns true if a majority of the replicas lack the newest version that a client has received. A
 * later read could then miss that version. This heuristic is for protocols without a log.
 */
const canMissAnswered = (all: Replicas, [latestAnswered]: ReplicaSummary['stamp']): boolean =>
  holdsForMost(all, ({ stamp }) => stamp[0] < latestAnswered);

/**
 * Rates how close the replicas seem to a safety failure: 0 if nothing looks wrong, 1 if a violation
 * has become possible, and 2 if the state already looks unsafe.
 */
export function suspicionLevelOf(
  all: Replicas,
  retraction: VoteRetraction | null,
  { confirmed, latestAnswered }: Pick<VersionTracker, 'confirmed' | 'latestAnswered'>,
): 0 | 1 | 2 {
  const looksLikeRaft = all.some(
    ({ log, role }) => log.length > 0 || /lead|candid|follow/.test(role),
  );
  if (!looksLikeRaft) return canMissAnswered(all, latestAnswered) ? 2 : 0;
  if (isUnsafe(all, confirmed)) return 2;
  const mayFail =
    canLoseCommitted(all, confirmed) ||
    hasUnelectedLeader(all) ||
    (retraction && canVoteAgain(all, retraction));
  return mayFail ? 1 : 0;
}
