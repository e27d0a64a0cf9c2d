import { isInIndia } from '../../model.ts';
import type { DecisionFile } from '../../model.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import { siteName } from '../../reports/decision/text.ts';
import { Checkbox } from '../../../ui/kit/inputs.tsx';
import { decisionDraft } from './state/draft.ts';

/**
 * The checkboxes for data residency. Each site has one that says whether it is in India. One more
 * checkbox keeps all replicas in India. They are all hidden if every site's name already shows that
 * it is in India.
 */
export function DataResidencyFields(props: {
  readonly text: DecideMessages;
  readonly file: DecisionFile;
}) {
  const { text, file } = props;
  const { sites, keepInIndia = false } = file;
  if (!keepInIndia && sites.every((site) => site.inIndia === undefined && isInIndia(site)))
    return null;
  return (
    <>
      <fieldset className="decide-kinds">
        <legend>{text.answers.inIndia}</legend>
        {sites.map((site, i) => (
          <Checkbox
            key={i}
            checked={isInIndia(site)}
            onChange={() =>
              decisionDraft.edit({ sites: sites.with(i, { ...site, inIndia: !isInIndia(site) }) })
            }
          >
            {siteName(text, site.id)}
          </Checkbox>
        ))}
      </fieldset>
      <Checkbox
        checked={keepInIndia}
        onChange={() => decisionDraft.edit({ keepInIndia: !keepInIndia })}
      >
        {text.answers.keepInIndia}
      </Checkbox>
    </>
  );
}
