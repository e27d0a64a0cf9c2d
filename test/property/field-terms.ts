/** Technical terms that stay in Latin script in Hindi. */
const TERMS = `
  anti-entropy, availability, unavailable, ballot, branch, branches, injected bug, injected bugs, quorum settings, replica inspector, interventions,
  candidate, clock skew, commit index, distribution, majority, consistency models, election timeout, elections,
  event log, failure detector, faults, follower, heartbeat, hinted handoff, index, key, last applied,
  latency, leader, log entries, match index, max, membership, merkle root, metrics, n, network partition,
  p50, p99, partition, pre-candidate, proposal, quorum, r, raft state, read, read repair, replica, replication,
  space-time diagram, stale reads, term, violation, violations, w, write,
  2pc, two-phase commit, 4g, 6g, all, bounded, circuit breaker, compensate, consistency level, cp, crdt, double spend, each_quorum, escrow,
  exponential backoff, last write wins, local_one, local_quorum, local_serial, lost write, lost writes, lww, neft, one,
  rate limit, retry, retry storm, saga, serial, siblings, stale read, three, two,
  adaptive consistency, ap, async, bft, cloud, confirmation, dual write, dual writes, edge, eventual, failover, home region,
  in place, lag, log shipping, longest chain, or-set, outbox, primary, raft, read-your-writes, region, semi-sync, session,
  split brain, sync, anomaly, anomalies, converged, linearizable, timeout,
  backoff, breaker, cold start, cqrs, read model, read your writes, takeover, upi`
  .split(',')
  .map((term) => term.trim())
  .toSorted((a, b) => b.length - a.length);
const TERM = new RegExp(`\\b(?:${TERMS.join('|')})\\b`, 'gi');

/** The symbol for seconds after a number, as in "1.5 s" and "25/s". */
const SECONDS = /(?<=\d)[ /]s\b/g;

export const isOnlyTerms = (text: string): boolean =>
  !/[a-z]/i.test(text.replaceAll(SECONDS, '').replaceAll(TERM, '')) && /[a-z]/i.test(text);
