import { isInIndia } from '../../model.ts';
import type { DecisionFile } from '../../model.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import { siteName } from '../../reports/decision/text.ts';
import { Checkbox } from '../../../ui/kit/inputs.tsx';
import { decisionDraft } from './state/draft.ts';

/**
 * The checkboxes for data residency: they mark which sites are in India, and one keeps all replicas
 * in India. They are hidden if the names of all sites already show that they are in India.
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
