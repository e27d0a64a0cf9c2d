/** The starter code and the solutions of the challenges. */

export const EMPTY = `// Five replicas run this, each with its own copy of the wallet.
function onRequest(node, request) {
  const stored = node.get(request.key);
  // To do: apply the request to \`stored\`, put the result,
  // and reply with it.
  node.refuse(request);
}
`;

export const LOCAL = `// Answer from the local replica, and tell nobody.
function onRequest(node, request) {
  const version = node.apply(request, node.get(request.key), node.now);
  node.put(version);
  node.reply(request, version);
}
`;

export const GOSSIP_STARTER = `function onStart(node) {
  node.setTimer('gossip', 200);
}
function onRequest(node, request) {
  const version = node.apply(request, node.get(request.key), node.now);
  node.put(version);
  node.reply(request, version);
}
function onTimer(node, name) {
  // To do: tell the others what this replica holds.
  // A timer fires only once.
}
function onMessage(node, from, message) {
  // To do: decide which version to keep.
}
`;

export const GOSSIP = `// Answer from the local replica, and tell the others later. Last write wins.
function onStart(node) {
  node.setTimer('gossip', 100, 300);
}
function onRequest(node, request) {
  const version = node.apply(request, node.get(request.key), node.now);
  node.put(version);
  node.reply(request, version);
}
function onTimer(node) {
  node.broadcast({ type: 'gossip', versions: node.keys().map(node.get) });
  node.setTimer('gossip', 100, 300);
}
function onMessage(node, from, { versions }) {
  for (const version of versions)
    if (node.newer(version, node.get(version.key))) node.put(version);
}
`;

export const PRIMARY_STARTER = `const PRIMARY = 2;
function onRequest(node, request) {
  // To do: let one replica decide, instead of each by itself.
  const version = node.apply(request, node.get(request.key));
  node.put(version);
  node.reply(request, version);
}
function onMessage(node, from, message) {
  // Only the replica that received a request can reply to it.
}
`;

export const PRIMARY_BACKUP = `// One fixed primary decides everything and copies to the backups. No failover.
const PRIMARY = 2;
function onRequest(node, request) {
  node.send(PRIMARY, { type: 'forward', request });
}
function onMessage(node, from, { type, request, version }) {
  if (type === 'forward') {
    version = node.apply(request, node.get(request.key));
    node.put(version);
    if (request.kind !== 'read') node.broadcast({ type: 'copy', version });
    node.send(from, { type: 'done', request, version });
  }
  if (type === 'copy' && node.newer(version, node.get(version.key))) node.put(version);
  if (type === 'done') node.reply(request, version);
}
`;

export const QUORUM_STARTER = `// Clients only read and overwrite here: there are no payments.
function onRequest(node, request) {
  const { id, key } = request;
  node.state[id] = { request, heard: [node.id], version: node.get(key) };
  node.broadcast({ type: 'query', id, key });
}
function onMessage(node, from, { type, id, key, version }) {
  if (type === 'query') return node.send(from, { type: 'have', id, version: node.get(key) });
  const op = node.state[id];
  if (!op) return;
  if (node.newer(version, op.version)) op.version = version;
  if (op.heard.push(from) < node.majority) return;
  const result = node.apply(op.request, op.version);
  // To do: before replying, make sure that every later majority will find \`result\`.
  node.put(result);
  node.reply(op.request, result);
  delete node.state[id];
}
`;

export const ABD = `// ABD: ask a majority for the newest version, then store at a majority. Reads do both too.
function onRequest(node, request) {
  const { id, key } = request;
  node.state[id] = { request, waitsFor: 'have', heard: [node.id], version: node.get(key) };
  node.broadcast({ type: 'query', id, key });
  node.setTimer('forget/' + id, 1000);
}
function onTimer(node, name) {
  delete node.state[name.split('/')[1]];
}
function keep(node, version) {
  if (node.newer(version, node.get(version.key))) node.put(version);
}
function onMessage(node, from, { type, id, key, version }) {
  if (type === 'query') return node.send(from, { type: 'have', id, version: node.get(key) });
  if (type === 'store') {
    keep(node, version);
    return node.send(from, { type: 'stored', id });
  }
  const op = node.state[id];
  if (op?.waitsFor !== type || op.heard.includes(from)) return;
  if (type === 'have' && node.newer(version, op.version)) op.version = version;
  if (op.heard.push(from) < node.majority) return;
  if (type === 'stored') {
    delete node.state[id];
    return node.reply(op.request, op.version);
  }
  op.version = node.apply(op.request, op.version);
  op.waitsFor = 'stored';
  op.heard = [node.id];
  keep(node, op.version);
  node.broadcast({ type: 'store', id, version: op.version });
}
`;
