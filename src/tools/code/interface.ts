/**
 * Lists the API that a user's protocol can use, for the reference panel and for code completion.
 * The catalogues in `text/` have a description for each member.
 */

/**
 * The members of each object in the API. A method maps to its parameter list, and a property maps
 * to null.
 */
export const PROTOCOL_API = {
  handlers: {
    onRequest: 'node, request',
    onMessage: 'node, from, message',
    onTimer: 'node, name',
    onStart: 'node',
    raftState: 'node',
  },
  node: {
    get: 'key',
    apply: 'request, version, time?',
    put: 'version',
    reply: 'request, version',
    refuse: 'request',
    newer: 'a, b',
    keys: '',
    send: 'to, message',
    broadcast: 'message',
    setTimer: 'name, ms, maxMs?',
    cancelTimer: 'name',
    id: null,
    others: null,
    majority: null,
    now: null,
    state: null,
    disk: null,
    list: null,
    random: '',
    log: '...values',
  },
  request: {
    kind: null,
    key: null,
    id: null,
    replica: null,
    client: null,
    amount: null,
    value: null,
  },
  version: { key: null, value: null, time: null },
  list: { length: null, get: 'index', slice: 'from, to', push: '...entries', truncate: 'length' },
} as const;

/** The name of a group of members in `PROTOCOL_API`, such as `node` or `handlers`. */
export type ProtocolApiObject = keyof typeof PROTOCOL_API;

type Descriptions = {
  readonly [One in ProtocolApiObject]: Record<keyof (typeof PROTOCOL_API)[One], string>;
};

/** Returns true for a handler that is called only if the user's code exports it. */
export const isCalledOnlyIfExported = (name: string): boolean => name === 'raftState';

export const protocolApiMembers = (owner: ProtocolApiObject, descriptions: Descriptions) =>
  Object.entries<string | null>(PROTOCOL_API[owner]).map(([name, parameters]) => ({
    name,
    parameters: parameters === null ? '' : `(${parameters})`,
    description: (descriptions[owner] as Record<string, string>)[name]!,
  }));
