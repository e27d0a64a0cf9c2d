/**
 * The models of consistency from the strongest to the weakest, as stations of a line that a cut network
 * parts: what stands above the cut nobody can keep then and answer everybody. Each says how it stands in
 * this history; the drawing of what implies what is only for the eye.
 */
import type { Micros, OperationRecord } from '../../../engine/index.ts';
import { CONSISTENCY_MODELS, UNDER_CUT } from '../../../store/jobs/ladder.ts';
import type { ToldLadder } from '../../../store/jobs/ladder.ts';
import type { JudgeMessages } from '../../../words/load-judge.ts';
import { useDesk } from './desk.ts';
import { Evidence } from './evidence.tsx';
import { Lattice } from './lattice.tsx';
import { standingOf, standingText } from './standing.ts';
import { Station } from './station.tsx';
import { linkTerms } from '../../base/terms.tsx';
import './ladder.css';
import './marked-once.css';

const GROUPS = ['unavailable', 'sticky', 'total'] as const;

export function Ladder({
  ladder,
  run,
  at,
}: {
  readonly ladder: ToldLadder;
  /** Null: of somebody's history. */
  readonly run: readonly OperationRecord[] | null;
  /** The moment of the run that it is about. */
  readonly at?: Micros;
}) {
  const { says } = useDesk();
  const { rungs, counts } = ladder;
  const words = says.ladder;
  return (
    <div className="ladder">
      <p className="panel-lead">{linkTerms(headline(says, rungs))}</p>
      <p className="second">
        {words.counts(counts)} {at !== undefined && words.upTo({ at })}
      </p>
      <p className="second">{linkTerms(words.lead)}</p>
      <Lattice rungs={rungs} />
      {GROUPS.map((group) => (
        <section key={group} className="ladder-group" data-group={group}>
          <h3>
            {words.underCutTerms[group]} <small>({words.underCut[group]})</small>
          </h3>
          <ul>
            {CONSISTENCY_MODELS.filter((model) => UNDER_CUT[model] === group).map((model) => (
              <Station
                key={model}
                id={model}
                standing={standingOf(rungs[model])}
                name={words.models[model].name}
                term={words.terms[model]}
                means={words.models[model].means}
                stands={standingText(says, rungs[model])}
              >
                <Evidence rung={rungs[model]} run={run} />
              </Station>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

/** Until the judge is back. */
export function Climbing() {
  const { says } = useDesk();
  return (
    <label className="judge-working">
      {says.ladder.climbing}
      <progress />
    </label>
  );
}

function headline({ ladder: says }: JudgeMessages, rungs: ToldLadder['rungs']): string {
  const standings = CONSISTENCY_MODELS.map((model) => standingOf(rungs[model]));
  const of = standings.length;
  const n = standings.filter((standing) => standing === 'broken').length;
  if (n > 0) return says.broken({ n, of });
  const held = standings.filter((standing) => standing === 'held').length;
  if (held === 0) return says.untested;
  return held === of ? says.allHold : says.noneBroken;
}
