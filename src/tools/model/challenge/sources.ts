/**
 * The starter code of the challenges, and the solution of `always-answer`. The other solutions are
 * examples in the manual.
 */

export const EMPTY_STARTER = `// Five replicas run this, each with its own copy of the wallet.
function onRequest(node, request) {
  const stored = node.get(request.key);
  // To do: apply the request to \`stored\`, put the result,
  // and reply with it.
  node.refuse(request);
}
`;

export const LOCAL_ONLY_SOLUTION = `// Answer from the local replica, and tell nobody.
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
