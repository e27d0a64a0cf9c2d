// Runs inside QuickJS, as text. It freezes all that outlives an event, and returns the function that runs one.
// oxlint-disable no-restricted-globals, no-restricted-properties, no-extend-native, no-unused-expressions, max-lines-per-function
(callHost) => {
  'use strict';
  const { parse, stringify } = JSON;
  const { freeze, getPrototypeOf, preventExtensions } = Object;

  /** The host remembers the problem, so catching the error does not help. */
  const stop = (cause, detail) => {
    callHost(`stop\n${stringify({ cause, detail })}`);
    throw new Error(detail);
  };

  const refuseInJson = (type) => {
    type.prototype.toJSON = () => stop('not-json', type.name);
  };
  const finite = (_, value) =>
    typeof value === 'number' && !Number.isFinite(value) ? stop('not-json', `${value}`) : value;

  /** NaN and Infinity would become null. Looking for them is slow, so only a new text with a null is searched. */
  function toJson(value, before) {
    const json = stringify(value) ?? stop('not-json', 'undefined');
    return json !== before && json.includes('null') ? stringify(value, finite) : json;
  }

  /** `arity` drops the index and array that `map` and `forEach` pass. */
  const method =
    (name, arity = Infinity) =>
    (...given) => {
      if (given.length > arity) given.length = arity;
      const result = callHost(`${name}\n${toJson(given)}`);
      if (result === null) throw new Error(name);
      return result && parse(result);
    };

  const printable = (part) => {
    if (part instanceof Map || part instanceof Set) return stringify([...part]);
    return typeof part === 'object' && !(part instanceof Error) ? stringify(part) : String(part);
  };
  const [print, push, truncate] = [method('log'), method('list.push'), method('list.truncate')];

  /** The current event. `state` and `disk` are parsed only if the handler uses them. */
  let header, listLength, stateJson, diskJson, state, disk;

  const node = {
    get id() {
      return header[0];
    },
    get others() {
      const others = [];
      for (let id = 0; id < header[1]; id++) if (id !== header[0]) others.push(id);
      return others;
    },
    get majority() {
      return (header[1] >> 1) + 1;
    },
    get now() {
      return header[2];
    },
    get state() {
      return state === undefined ? (state = parse(stateJson)) : state;
    },
    set state(value) {
      state = value ?? null;
    },
    get disk() {
      return disk === undefined ? (disk = parse(diskJson)) : disk;
    },
    set disk(value) {
      disk = value ?? null;
    },
    list: {
      get length() {
        return listLength;
      },
      get: method('list.get', 1),
      slice: method('list.slice'),
      push: (...entries) => (listLength = push(...entries)),
      truncate: (length) => void (listLength = truncate(length)),
    },
    keys: method('keys', 0),
    get: method('get', 1),
    put: method('put', 1),
    apply: method('apply'),
    newer: method('newer'),
    reply: method('reply'),
    refuse: method('refuse', 1),
    send: method('send'),
    broadcast: method('broadcast', 1),
    setTimer: method('setTimer'),
    cancelTimer: method('cancelTimer', 1),
    random: method('random', 0),
    log: (...parts) => print(...parts.map(printable)),
  };

  const isObject = (value) => Object(value) === value;

  function freezeReachable(roots) {
    const reached = new Set(roots);
    for (const object of reached) {
      if (!isObject(object)) continue;
      reached.add(getPrototypeOf(freeze(object)));
      for (const key of Reflect.ownKeys(object))
        for (const part of Object.values(Object.getOwnPropertyDescriptor(object, key)))
          reached.add(part);
    }
  }

  /** The top level is evaluated anew for each event, so a change to it would be lost. Freezing makes that an error. */
  function freezeConstant(value) {
    if (!isObject(value) || !Object.isExtensible(value)) return;
    if (value instanceof RegExp) return;
    if (value instanceof Map || value instanceof Set)
      for (const name of ['set', 'add', 'delete', 'clear'])
        Object.defineProperty(value, name, { value: () => stop('shared-variable', `.${name}()`) });
    Object.values(freeze(value)).forEach(freezeConstant);
  }

  const GLOBALS =
    `globalThis undefined NaN Infinity Object Array String Number Boolean Symbol BigInt Math JSON Map Set
    RegExp Reflect Error TypeError RangeError SyntaxError ReferenceError parseInt parseFloat isNaN isFinite`.split(
      /\s+/,
    );
  const generator = function* () {};
  // No property leads to these prototypes, but syntax or a call does.
  const hidden = [
    generator,
    [].values(),
    [].values().drop(0),
    Iterator.from({ next() {} }),
    ''[Symbol.iterator](),
    ''.matchAll(/./g),
    new Map().values(),
    new Set().values(),
  ];
  [Map, Set, RegExp, Function].forEach(refuseInJson);
  // Code made from a string would escape the checks of the source.
  delete Function.prototype.constructor;
  delete getPrototypeOf(generator).constructor;
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    hidden.push(globalThis[name]);
    if (!GLOBALS.includes(name)) delete globalThis[name];
  }
  Math.random = node.random;
  globalThis.console = { log: node.log, warn: node.log, error: node.log };
  freezeReachable([globalThis, node, ...hidden]);

  function runEvent(declare, input) {
    const lines = input.split('\n');
    header = parse(lines[1]);
    listLength = header[3];
    stateJson = lines[2];
    diskJson = lines[3];
    state = disk = undefined;
    const { 0: handlers, 1: functions, 2: constants, 3: classes } = declare();
    functions.forEach(preventExtensions);
    constants.forEach(freezeConstant);
    classes.forEach(refuseInJson);
    classes.forEach(freezeConstant);
    const handler = handlers[lines[0]];
    if (handler) handler(node, header[4], header[5]);
    else if (lines[0] !== 'onStart') stop('no-handler', lines[0]);
    if (state !== undefined) stateJson = toJson(state, stateJson);
    if (disk !== undefined) diskJson = toJson(disk, diskJson);
    return `${stateJson}\n${diskJson}`;
  }
  return runEvent;
};
