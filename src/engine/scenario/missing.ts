/** What became of confirmed changes of data that merges, as the kinds of data judge it. */
import { KINDS } from '../data/index.ts';
import type { Asked, Kind } from '../data/record.ts';
import type { Measurer } from '../measure/measurer.ts';
import { measuresOf } from '../measure/part.ts';
import type { Part } from '../measure/part.ts';
import type { Content } from '../model.ts';
import { kindsAmong } from './kinds.ts';
import type { Measures, Simulation } from './simulation.ts';

const kindsOf = kindsAmong(KINDS);
type Join = NonNullable<Kind['join']>;

type Kept = Pick<Simulation, 'scenario' | 'history' | 'replicas' | 'held' | 'begins'>;

/** Of each key that merges: what became of its confirmed changes, as told by what these copies hold. */
function lacking(
  simulation: Kept,
  told: (contents: readonly Content[], join: Join, missing: (content: Content) => number) => number,
  part?: Part,
): readonly number[] {
  const { scenario, history, replicas } = simulation;
  const services = Object.entries(scenario.services);
  return services.flatMap(([service, { initial, ...settings }], at) => {
    const kindOf = kindsOf(settings);
    const slots = replicas.filter((replica) => replica.service === at && replica.up);
    return Object.keys(initial).map((key) => {
      const { join, missing } = kindOf(key);
      if (!join || !missing || (part && !(part.service === service && part.has(key)))) return 0;
      const asked = history
        .filter((one) => one.op.key === key && one.service === service)
        .flatMap(({ id, op, outcome, invokedAt: from, finishedAt: to }): Asked[] =>
          op.f === 'update' ? [{ id, change: op.change, outcome, from, to }] : [],
        );
      const first = simulation.begins(service, key);
      const held = slots
        .filter(({ protocol, state }) => protocol.responsible(state!, key))
        .map(({ slot }) => simulation.held(slot, key)!);
      return told(held, join, (content) => missing(content, asked, first));
    });
  });
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);

/** Confirmed changes that the copy which lacks most of them does not have, all keys that merge together. */
export const missingIn = (simulation: Kept): number =>
  sum(lacking(simulation, (held, _, missing) => Math.max(0, ...held.map(missing))));

/** Confirmed changes that all copies together do not have: no repair brings them back. `part`: of these keys. */
export const lostIn = (simulation: Kept, part?: Part): number =>
  sum(
    lacking(
      simulation,
      (held, join, missing) => (held.length === 0 ? 0 : missing(held.reduce(join))),
      part,
    ),
  );

/** The measures of some keys, with what is lost of them. */
export const measuresIn = (
  simulation: Kept & Pick<Simulation, 'now'>,
  measurer: Measurer,
  part: Part,
): Measures => {
  const measures = measuresOf(measurer, simulation.now, part);
  const { services } = simulation.scenario;
  const kindOf = kindsOf(services[part.service]!);
  // What merges, or keeps each change by itself, is no register: nobody has judged an order of its answers.
  const isUnjudged =
    part.isBilled === true &&
    Object.keys(services[part.service]!.initial).some(
      (key) => kindOf(key).join ?? kindOf(key).told,
    );
  // Where nothing merges there is no such measure.
  const merges = measures.unlike !== undefined;
  return {
    ...measures,
    ...(merges && { lost: lostIn(simulation, part) }),
    ...(isUnjudged && { verdict: 'unknown' as const }),
  };
};
