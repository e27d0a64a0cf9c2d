/**
 * Generates the starter code and the solution for each of the four stages of the Raft course, from
 * one template. A stage's starter is the previous stage's solution, with a "To do" comment at each
 * gap that the learner must fill.
 */

export type RaftCourseStage = 1 | 2 | 3 | 4;

/**
 * Returns the source text of a gap: a piece of code that the learner writes in `stage`. The text is
 * the placeholder `before` until that stage is solved, and `code` afterwards. In the starter code
 * of `stage`, the `toDo` comments are added to it.
 */
type Gap = (
  stage: RaftCourseStage,
  toDo: readonly string[],
  code: string,
  before?: string,
) => string;
/** Returns `code` from `stage` onwards, and omits it in earlier stages. */
type From = (stage: RaftCourseStage, code: string) => string;

const start = (gap: Gap, from: From): string => `// Raft, with the names of the paper's figure 2.
const HEARTBEAT = 300;

// Tells the map and the test how to read this replica.
export function raftState(node) {
  const { currentTerm, votedFor } = node.disk;
  const { role${from(2, ', commitIndex')} } = node.state;
  return { role, term: currentTerm, votedFor${from(2, ', log: node.list, commitIndex')} };
}
function onStart(node) {
${gap(
  3,
  ['To do: this also runs after a crash. Start afresh only the first time.'],
  `  node.disk = { currentTerm: 0, votedFor: null, lastApplied: 0, lastRequest: {}, ...node.disk };`,
  `  node.disk = { currentTerm: 0, votedFor: null${from(2, ', lastApplied: 0, lastRequest: {}')} };${from(2, '\n  node.list.truncate(0);')}`,
)}
  node.state = { role: 'follower'${from(2, ', commitIndex: 0')} };
  resetElectionTimer(node);
}
function resetElectionTimer(node) {
  node.setTimer('election', 2 * HEARTBEAT, 4 * HEARTBEAT);
}
function onTimer(node, name) {
  if (name === 'heartbeat' && node.state.role === 'leader') sendAppendEntries(node);
  if (name !== 'election') return;
  resetElectionTimer(node);
  if (node.state.role !== 'leader') startElection(node);
}
function onMessage(node, from, message) {
${from(2, "  if (message.type === 'Forward') return propose(node, message.request);")}
${gap(
  1,
  ['To do: a message of a later term makes this replica a follower of that term.'],
  `  if (message.term > node.disk.currentTerm) {
    node.disk.currentTerm = message.term;
    node.disk.votedFor = null;
    node.state.role = 'follower';
  }`,
)}
  if (message.type === 'RequestVote') onRequestVote(node, from, message);
  if (message.type === 'Vote') onVote(node, from, message);
  if (message.type === 'AppendEntries') onAppendEntries(node, from, message);
  if (message.type === 'Appended') onAppended(node, from, message);
}
`;

const election = (gap: Gap, from: From): string => `
function startElection(node) {
${gap(
  1,
  ['To do: become a candidate in a new term, and vote for yourself.'],
  `  node.disk.currentTerm++;
  node.disk.votedFor = node.id;
  node.state.role = 'candidate';
  node.state.votes = new Set([node.id]);`,
)}
${from(2, '  const lastLogIndex = node.list.length;\n  const lastLogTerm = termAt(node, lastLogIndex);')}
  node.broadcast({ type: 'RequestVote', term: node.disk.currentTerm${from(2, ', lastLogIndex, lastLogTerm')} });
}
function onRequestVote(node, from, { term${from(2, ', lastLogIndex, lastLogTerm')} }) {
  const { currentTerm, votedFor } = node.disk;
${gap(
  1,
  ['To do: grant at most one vote in each term.'],
  '  let granted = term === currentTerm && (votedFor === null || votedFor === from);',
  '  let granted = false;',
)}
${gap(
  4,
  ['To do: a candidate that may lack a committed entry must not win.'],
  `  const ownTerm = termAt(node, node.list.length);
  if (lastLogTerm < ownTerm) granted = false;
  if (lastLogTerm === ownTerm && lastLogIndex < node.list.length) granted = false;`,
)}
  if (granted) {
    node.disk.votedFor = from;
    resetElectionTimer(node);
  }
  node.send(from, { type: 'Vote', term: currentTerm, granted });
}
function onVote(node, from, { term, granted }) {
${gap(
  1,
  ['To do: count the vote, and call becomeLeader at a majority.'],
  `  if (node.state.role !== 'candidate' || term !== node.disk.currentTerm || !granted) return;
  if (node.state.votes.add(from).size >= node.majority) becomeLeader(node);`,
)}
}
function becomeLeader(node) {
  node.state.role = 'leader';
${from(
  2,
  `  node.state.nextIndex = Array(node.others.length + 1).fill(node.list.length + 1);
  node.state.matchIndex = Array(node.others.length + 1).fill(0);`,
)}
  sendAppendEntries(node);
}
`;

const HEARTBEATS = `
function sendAppendEntries(node) {
  node.broadcast({ type: 'AppendEntries', term: node.disk.currentTerm });
  node.setTimer('heartbeat', HEARTBEAT);
}
function onAppendEntries(node, from, { term }) {
  const { currentTerm } = node.disk;
  if (term < currentTerm) return node.send(from, { type: 'Appended', term: currentTerm });
  node.state.role = 'follower';
  resetElectionTimer(node);
}
// The next stage fills these in.
function onAppended(node, from, message) {}
function onRequest(node, request) {
  node.refuse(request);
}
`;

const appending = (gap: Gap): string => `
// The log is node.list. As in the paper, its first entry has index 1.
function termAt(node, index) {
  return index === 0 ? 0 : node.list.get(index - 1)?.term;
}
function onRequest(node, request) {
  const { role, leader } = node.state;
  if (role === 'leader') propose(node, request);
  else if (leader === undefined) node.refuse(request);
  else node.send(leader, { type: 'Forward', request });
}
function propose(node, request) {
  if (node.state.role !== 'leader') return;
  node.list.push({ term: node.disk.currentTerm, request });
  sendAppendEntries(node);
}
function sendAppendEntries(node) {
  for (const peer of node.others) sendEntriesTo(node, peer);
  node.setTimer('heartbeat', HEARTBEAT);
}
function sendEntriesTo(node, peer) {
  const prevLogIndex = node.state.nextIndex[peer] - 1;
  node.send(peer, {
    type: 'AppendEntries',
    term: node.disk.currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(node, prevLogIndex),
    entries: node.list.slice(prevLogIndex, prevLogIndex + 50),
    leaderCommit: node.state.commitIndex,
  });
}
function onAppendEntries(node, from, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
  const answer = (success) =>
    node.send(from, { type: 'Appended', term: node.disk.currentTerm, success, prevLogIndex, count: entries.length });
  if (term < node.disk.currentTerm) return answer(false);
  node.state.role = 'follower';
  node.state.leader = from;
  resetElectionTimer(node);
${gap(
  2,
  ['To do: steps 2 to 5 of the receiver in figure 2. Commit with commitUpTo.'],
  `  if (termAt(node, prevLogIndex) !== prevLogTerm) return answer(false);
  entries.forEach((entry, i) => {
    const index = prevLogIndex + 1 + i;
    if (termAt(node, index) === entry.term) return;
    node.list.truncate(index - 1);
    node.list.push(entry);
  });
  commitUpTo(node, Math.min(leaderCommit, prevLogIndex + entries.length));`,
)}
  answer(true);
}
`;

const committing = (
  gap: Gap,
): string => `function onAppended(node, from, { term, success, prevLogIndex, count }) {
  const { role, nextIndex, matchIndex } = node.state;
  if (role !== 'leader' || term !== node.disk.currentTerm) return;
${gap(
  2,
  [
    'To do: after a success, advance matchIndex and nextIndex.',
    'After a refusal, step back and send again.',
  ],
  `  if (success) {
    matchIndex[from] = Math.max(matchIndex[from], prevLogIndex + count);
    nextIndex[from] = matchIndex[from] + 1;
  } else if (prevLogIndex > 0 && prevLogIndex === nextIndex[from] - 1) {
    nextIndex[from]--;
    sendEntriesTo(node, from);
  }`,
)}
  advanceCommitIndex(node);
}
function advanceCommitIndex(node) {
  const { matchIndex } = node.state;
  matchIndex[node.id] = node.list.length;
${gap(
  2,
  ['To do: find the highest index that a majority has stored.'],
  '  const index = matchIndex.toSorted((a, b) => b - a)[node.majority - 1];',
  '  const index = 0;',
)}
${gap(
  4,
  ['To do: an entry on a majority can still be overwritten, as in figure 8.'],
  '  if (termAt(node, index) !== node.disk.currentTerm) return;',
)}
  commitUpTo(node, index);
}

// Applies the committed entries to the wallet, which survives a crash, and answers this replica's clients.
function commitUpTo(node, index) {
  const { state, disk } = node;
  state.commitIndex = Math.max(state.commitIndex, index);
  while (disk.lastApplied < state.commitIndex) {
    const { request } = node.list.get(disk.lastApplied++);
    // The network may repeat a forwarded request. A client's ids only grow.
    if (request.id <= disk.lastRequest[request.client]) continue;
    disk.lastRequest[request.client] = request.id;
    const version = node.apply(request, node.get(request.key));
    node.put(version);
    if (request.replica === node.id) node.reply(request, version);
  }
}
`;

/**
 * A placeholder for code that the current stage omits. It is removed at the end, together with its
 * line if nothing else is on it.
 */
const ABSENT = '\0';

export function raftCourseSource(current: RaftCourseStage, kind: 'starter' | 'solution'): string {
  const from: From = (stage, code) => (current >= stage ? code : ABSENT);
  const gap: Gap = (stage, toDo, code, before = ABSENT) => {
    if (stage < current || (stage === current && kind === 'solution')) return code;
    return [...(stage === current ? toDo.map((line) => `  // ${line}`) : []), before].join('\n');
  };
  const whole =
    start(gap, from) +
    election(gap, from) +
    (current > 1 ? appending(gap) + committing(gap) : HEARTBEATS);
  return whole
    .replaceAll(`\n${ABSENT}\n`, '\n')
    .replaceAll(`\n${ABSENT}\n`, '\n')
    .replaceAll(ABSENT, '');
}
