// This script is loaded as text and runs inside QuickJS. It freezes everything that outlives an
// event, and returns the function that runs one event. `callHost` calls out to sandbox.ts.
// oxlint-disable no-restricted-globals, no-restricted-properties, no-extend-native, no-unused-expressions, max-lines-per-function
(callHost) => {
  'use strict';
  const { parse, stringify } = JSON;
  const { freeze, getPrototypeOf, preventExtensions } = Object;

  /**
   * Reports a problem to sandbox.ts and throws. The run stops even if the user's code catches the
   * error.
   */
  const stop = (cause, detail, more) => {
    callHost(`stop\n${stringify({ cause, detail, ...more })}\n`);
    throw new Error(detail);
  };

  /**
   * The value that `toJson` is converting, and its name: `state`, `disk`, or the method whose
   * arguments it holds.
   */
  let owned, ownerName;

  /** Returns the path from `owned` to a value inside it, such as `.votes[0]`. */
  function pathTo(wanted) {
    const paths = new Map([[owned, '']]);
    for (const [value, path] of paths) {
      if (Object.is(value, wanted)) return path;
      if (!isObject(value)) continue;
      const isCollection = value instanceof Map || value instanceof Set;
      for (const [key, part] of Object.entries(isCollection ? [...value.values()] : value)) {
        const step = isCollection ? '' : /^\d+$/.test(key) ? `[${key}]` : `.${key}`;
        if (!paths.has(part)) paths.set(part, path + step);
      }
    }
  }

  function notJson(detail, value) {
    const path = ownerName && pathTo(value);
    if (path === undefined) stop('not-json', detail);
    if (ownerName === 'setTimer' && typeof value === 'function')
      stop('bad-argument', '() => …', { method: ownerName, expected: 'timerName' });
    const isStored = ownerName === 'state' || ownerName === 'disk';
    const field = `node.${ownerName}${isStored ? path : path.replace(/^\[\d+]/, '(…)')}`;
    stop('not-json', detail, { field });
  }

  const refuseInJson = (type) => {
    type.prototype.toJSON = function () {
      notJson(type.name, this);
    };
  };
  // Convert a Set or Map to an object with one field, which is easy to read in the Inspect panel.
  Set.prototype.toJSON = function () {
    return { 'new Set': [...this] };
  };
  Map.prototype.toJSON = function () {
    return { 'new Map': [...this] };
  };
  const revive = (_, value) => {
    if (value?.['new Set']) return new Set(value['new Set']);
    return value?.['new Map'] ? new Map(value['new Map']) : value;
  };
  /**
   * Parses JSON. Restoring Sets and Maps is slow, so it is done only if `hasCollections` is true.
   */
  const fromJson = (json, hasCollections) => (hasCollections ? parse(json, revive) : parse(json));

  const finite = (_, value) =>
    typeof value === 'number' && !Number.isFinite(value) ? notJson(`${value}`, value) : value;

  /**
   * Converts a value to JSON, and rejects NaN and Infinity, which would silently become null.
   * Looking for them is slow, so it is done only if the JSON has changed and contains a null.
   */
  function toJson(name, value, before) {
    ownerName = name;
    owned = value;
    const json = stringify(value) ?? stop('not-json', 'undefined');
    return json !== before && json.includes('null') ? stringify(value, finite) : json;
  }

  /**
   * `queued` holds the `node` calls that have not been sent to sandbox.ts yet. Leaving the
   * interpreter is slow, so calls that have no result are sent in batches.
   */
  let queued, queuedCount, queuedMax, sendsStacks, isDeclaring;

  function flush(name) {
    const calls = queued;
    queued = '';
    queuedCount = 0;
    const result = callHost(calls);
    if (result === null) throw new Error(name);
    return result && fromJson(result, result.includes('{"new '));
  }

  /**
   * Creates a method of `node`. Arguments beyond `arity` are dropped, such as the index and array
   * that `map` and `forEach` pass.
   */
  const method =
    (name, arity = Infinity, { isEffect = false, hasResult = !isEffect } = {}) =>
    (...given) => {
      if (isEffect && isDeclaring) stop('bad-declaration', `node.${name}`);
      if (given.length > arity) given.length = arity;
      const json = toJson(name, given);
      if (sendsStacks) queued += `stack\n${stringify(new Error().stack)}\n`;
      queued += `${name}\n${json}\n`;
      if (hasResult || ++queuedCount > queuedMax || json.length > 4096) return flush(name);
    };
  const effect = (name, arity) => method(name, arity, { isEffect: true });
  const effectWithResult = (name, arity) =>
    method(name, arity, { isEffect: true, hasResult: true });

  const printable = (part) => {
    if (part instanceof Map || part instanceof Set) return stringify([...part]);
    return typeof part === 'object' && !(part instanceof Error) ? stringify(part) : String(part);
  };
  const [print, push, truncate] = [effect('log'), effect('list.push'), effect('list.truncate')];
  const readClock = method('now');

  /**
   * The variables of the current event. `state` and `disk` are parsed only if the handler uses
   * them.
   */
  let header, listLength, now, stateJson, diskJson, state, disk, hasCollections, isListChanged;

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
      return (now ??= readClock());
    },
    get state() {
      return state === undefined ? (state = fromJson(stateJson, hasCollections)) : state;
    },
    set state(value) {
      state = value ?? null;
    },
    get disk() {
      return disk === undefined ? (disk = fromJson(diskJson, hasCollections)) : disk;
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
      push(...entries) {
        push(...entries);
        isListChanged = true;
        return (listLength += entries.length);
      },
      truncate(length) {
        truncate(length);
        isListChanged = true;
        listLength = length;
      },
    },
    keys: method('keys', 0),
    get: method('get', 1),
    put: effect('put', 1),
    apply: effectWithResult('apply'),
    newer: method('newer'),
    reply: effect('reply'),
    refuse: effect('refuse', 1),
    send: effect('send'),
    broadcast: effect('broadcast', 1),
    setTimer: effect('setTimer'),
    cancelTimer: effect('cancelTimer', 1),
    random: effectWithResult('random', 0),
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

  /**
   * Deeply freezes a top-level constant. The top level is evaluated again for each event, so a
   * change to the constant would be lost. Freezing makes such a change an error.
   */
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
  // Collect objects whose prototypes must be frozen too, but cannot be reached through the
  // properties of any global.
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
  [RegExp, Function].forEach(refuseInJson);
  // Remove the `Function` constructors, because code built from a string would bypass the checks of
  // the source.
  delete Function.prototype.constructor;
  delete getPrototypeOf(generator).constructor;
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    hidden.push(globalThis[name]);
    if (!GLOBALS.includes(name)) delete globalThis[name];
  }
  Math.random = node.random;
  globalThis.console = { log: node.log, warn: node.log, error: node.log };
  freezeReachable([globalThis, node, ...hidden]);

  /**
   * Returns the result of the user's `raftState` as JSON. If the log is `node.list`, it is left
   * out, because the engine already has that list.
   */
  function declared(raftState) {
    isDeclaring = true;
    const { role, term, votedFor, commitIndex, log } = raftState(node) ?? {};
    const isList = log === node.list;
    return stringify({ role, term, votedFor, commitIndex, isList, log: isList ? [] : log });
  }

  /**
   * Runs one handler, and returns the new state and the queued calls as lines of text. The bits of
   * `flags` are defined in sandbox.ts.
   */
  function runEvent(declare, flags, name, headerJson, stateBefore, diskBefore) {
    hasCollections = (flags & 1) !== 0;
    queuedMax = flags & 2 ? 0 : 32;
    sendsStacks = (flags & 4) !== 0;
    queued = '';
    queuedCount = 0;
    isDeclaring = isListChanged = false;
    header = fromJson(headerJson, hasCollections);
    listLength = header[2];
    stateJson = stateBefore;
    diskJson = diskBefore;
    now = state = disk = owned = ownerName = undefined;
    const { 0: handlers, 1: functions, 2: constants, 3: classes, 4: raftState } = declare();
    functions.forEach(preventExtensions);
    constants.forEach(freezeConstant);
    classes.forEach(refuseInJson);
    classes.forEach(freezeConstant);
    const handler = handlers[name];
    if (handler) handler(node, header[3], header[4]);
    else if (name !== 'onStart') stop('no-handler', name);
    if (state !== undefined) stateJson = toJson('state', state, stateJson);
    if (disk !== undefined) diskJson = toJson('disk', disk, diskJson);
    const isChanged =
      name === 'onStart' || isListChanged || stateJson !== stateBefore || diskJson !== diskBefore;
    const declaration = raftState && isChanged ? declared(raftState) : '';
    return `${stateJson}\n${diskJson}\n${declaration}\n${queued}`;
  }
  return (declare, input) => runEvent(declare, ...input.split('\n'));
};
