/**
 * A printable map of a lesson's replicas and the cables between them. Cables that end up cut are
 * dashed.
 */
import { playedInterventions } from '../../engine/internal.ts';
import type { Scene } from '../../formats/lesson/scenes.ts';
import { resolveScenarioOrThrow } from '../lesson/form.ts';
import { personName, placeName } from '../../ui/text/names.ts';
import type { LessonTextProps } from '../lesson/views/kit.ts';

const WIDTH = 300;
const HEIGHT = 220;
/** The horizontal and vertical margins, which leave room for the labels of the outermost sites. */
const SIDE = 55;
const TOP = 22;

function spread(values: readonly number[], from: number, to: number): (value: number) => number {
  const least = Math.min(...values);
  const most = Math.max(...values);
  return (value) => from + (to - from) * (most > least ? (value - least) / (most - least) : 0.5);
}

export function PrintableMap({
  textContext: { words, text },
  scene,
}: LessonTextProps & { readonly scene: Scene }) {
  const scenario = resolveScenarioOrThrow(scene.run);
  const { sites, fibres, clients } = scenario;
  const x = spread(
    sites.map(({ lon }) => lon),
    SIDE,
    WIDTH - SIDE,
  );
  const y = spread(
    sites.map(({ lat }) => lat),
    HEIGHT - TOP,
    TOP,
  );
  const points = new Map(sites.map(({ id, lon, lat }) => [id, [x(lon), y(lat)] as const]));
  const interventions = playedInterventions(scenario, scene.run)
    .filter(({ at }) => at <= scene.until)
    .toSorted((a, b) => a.at - b.at)
    .flatMap((intervention) =>
      intervention.kind === 'cut' || intervention.kind === 'heal' ? [intervention] : [],
    );
  const isCut = (id: string): boolean =>
    interventions.findLast((intervention) => intervention.fibres.includes(id))?.kind === 'cut';
  return (
    <figure className="handout-map">
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
        {fibres.map(({ id, a, b }) => (
          <path
            key={id}
            d={`M${points.get(a)!.join()}L${points.get(b)!.join()}`}
            data-cut={isCut(id)}
          />
        ))}
        {sites.map(({ id }) => {
          const [cx, cy] = points.get(id)!;
          const people = clients.filter(({ site, key }) => site === id && key !== undefined);
          const who = people.length === 1 ? ` (${personName(words, people[0]!.id)})` : '';
          return (
            <g key={id}>
              <circle cx={cx} cy={cy} r={5} />
              <text x={cx} y={cy + (cy > HEIGHT - 2 * TOP ? 18 : -10)}>
                {placeName(words, id) + who}
              </text>
            </g>
          );
        })}
      </svg>
      <figcaption>{text.handout.map}</figcaption>
    </figure>
  );
}
