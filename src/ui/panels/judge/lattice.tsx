/** Which promise brings which other along, drawn as a map of lines; the list beside it says it all. */
import { CONSISTENCY_MODELS, WEAKER } from '../../../store/jobs/ladder.ts';
import type { ConsistencyModel, ToldLadder } from '../../../store/jobs/ladder.ts';
import { useDesk } from './desk.ts';
import { StandingShape } from './marks.tsx';
import { standingOf } from './standing.ts';

const WIDTH = 540;
const HEIGHT = 408;
/** Between what a cut rules out and what it does not. */
const CUT = 152;

/** Where each stands: the stronger the higher, and what brings it along above it. */
const PLACES: Readonly<Record<ConsistencyModel, readonly [x: number, y: number]>> = {
  linearizable: [230, 20],
  sequential: [180, 88],
  'bounded-staleness': [400, 88],
  causal: [130, 190],
  'causal-convergence': [300, 190],
  pram: [60, 266],
  'weak-causal': [220, 266],
  'read-atomic': [380, 266],
  'monotonic-reads': [50, 362],
  'monotonic-writes': [148, 362],
  'read-your-writes': [246, 362],
  'writes-follow-reads': [344, 362],
  'read-committed': [442, 362],
  'strong-eventual': [490, 190],
  eventual: [490, 266],
};
/** Lines of a station's name, in characters. */
const LINE = 12;

export function Lattice({ rungs }: { readonly rungs: ToldLadder['rungs'] }) {
  const { says } = useDesk();
  return (
    <svg
      className="lattice"
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      aria-hidden="true"
      focusable="false"
    >
      <defs>
        <pattern
          id="lattice-cut"
          width="8"
          height="8"
          patternTransform="rotate(45)"
          patternUnits="userSpaceOnUse"
        >
          <path d="M0 0v8" stroke="currentColor" strokeWidth="2" />
        </pattern>
      </defs>
      {CONSISTENCY_MODELS.flatMap((model) =>
        WEAKER[model].map((weaker) => (
          <Track key={`${model} ${weaker}`} from={PLACES[model]} to={PLACES[weaker]} />
        )),
      )}
      <g className="lattice-cut">
        <rect x="0" y={CUT - 9} width={WIDTH} height="18" fill="url(#lattice-cut)" />
        <text x={WIDTH - 8} y={CUT + 5} textAnchor="end">
          {says.ladder.cut}
        </text>
      </g>
      {CONSISTENCY_MODELS.map((model) => {
        const [x, y] = PLACES[model];
        return (
          <g key={model} transform={`translate(${x} ${y})`}>
            <g
              className={`standing-mark standing-mark-${standingOf(rungs[model])}`}
              transform="translate(-12 -12)"
            >
              <StandingShape standing={standingOf(rungs[model])} />
            </g>
            {linesOf(says.ladder.shortTerms[model]).map((line, at) => (
              <text key={line} y={29 + at * 15} textAnchor="middle">
                {line}
              </text>
            ))}
          </g>
        );
      })}
    </svg>
  );
}

type Place = readonly [x: number, y: number];

function Track({ from: [x1, y1], to: [x2, y2] }: { readonly from: Place; readonly to: Place }) {
  const half = (y1 + y2) / 2;
  return (
    <path className="lattice-track" d={`M${x1} ${y1}C${x1} ${half} ${x2} ${half} ${x2} ${y2}`} />
  );
}

function linesOf(name: string): readonly string[] {
  const lines: string[] = [];
  for (const word of name.split(' ')) {
    const longer = `${lines.at(-1) ?? ''} ${word}`;
    if (lines.length > 0 && longer.length <= LINE + 1) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}
