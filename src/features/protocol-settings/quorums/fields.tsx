import { Select } from '../../../kit/inputs.tsx';
import type { Tuner } from '../../../screen/mode/use-tunable.ts';
import { useTunableWords } from '../words.ts';
import { OriginNote } from './origin-note.tsx';

const upTo = (most: number): number[] => Array.from({ length: most }, (_, index) => index + 1);

/** N, R and W. A quorum is either a number of replicas or a consistency level. */
export function QuorumFields({ tuner }: { readonly tuner: Tuner }) {
  const text = useTunableWords();
  const { agreement, values, levels, key } = tuner.tunable;
  const { count, most, where } = agreement.kept;
  return (
    <>
      <div className="quorum-fields">
        <label className="field">
          {text.kept[where]}
          <Select
            value={count}
            options={upTo(most).map((n) => [n, String(n)])}
            onChange={tuner.keep}
          />
        </label>
        {(['read', 'write'] as const).map((field) => {
          const offered = new Set([...upTo(agreement.copies.length), ...levels, values[field]]);
          return (
            <div key={field}>
              <label className="field">
                {text[field]}
                <Select
                  value={values[field]}
                  options={[...offered].map((level) => [level, String(level)])}
                  onChange={(level) => tuner.setLevel(field, level)}
                />
              </label>
              <OriginNote tunable={tuner.tunable} field={field} />
            </div>
          );
        })}
      </div>
      {count < most && <p className="second">{text.keptWhere({ key })}</p>}
    </>
  );
}
