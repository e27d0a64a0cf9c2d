import { useMemo, useState } from 'react';
import { useMessages } from '../../ui/kit/context.ts';
import { placeName } from '../../ui/text/names.ts';
import { LinkButton } from '../../ui/kit/buttons.tsx';
import { Select } from '../../ui/kit/inputs.tsx';
import { useEditor } from './context.ts';
import { knownSites } from './draft/draft.ts';
import { newCustomSite, suggestedSiteId, withConnectedSite } from './draft/places.ts';
import { areConfusableIds } from './draft/same-name.ts';
import { useEntityOptions } from './fields.tsx';
import { AddButton } from './folds.tsx';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

const CUSTOM_PLACE = '';

/**
 * Shows a select and a button for adding a site to the draft. The focus stays on the button, so
 * that each further site can be added with one press.
 */
export function AddSiteControl() {
  const words = useMessages();
  const { editor, draft, text } = useEditor();
  const options = useEntityOptions();
  const [picked, setPicked] = useState<string | null>(null);
  const [added, setAdded] = useState('');
  const isHere = (id: string) =>
    draft.sites.some((site) => areConfusableIds(site.id, id, words.places));
  const known = useMemo(() => knownSites(), []).filter(({ id }) => !isHere(id));
  const chosen = picked ?? suggestedSiteId(draft) ?? CUSTOM_PLACE;
  const add = () => {
    const site = known.find(({ id }) => id === chosen) ?? newCustomSite(draft);
    editor.edit(null, (now) => withConnectedSite(now, site));
    if (editor.store.getState().refusedEdit) return;
    setAdded(text.map.added({ place: placeName(words, site.id) }));
    setPicked(null);
  };
  return (
    <div className="edit-add">
      <label className="field edit-field">
        {text.add.which}
        <Select
          value={chosen}
          options={[[CUSTOM_PLACE, text.add.own], ...options(known)]}
          onChange={setPicked}
        />
      </label>
      <AddButton label={text.add.site} onAdd={add} />
      {draft.sites.length > 0 && (
        <LinkButton
          className="edit-skip"
          onClick={() =>
            document
              .querySelector<HTMLElement>('.edit-foot button:enabled:not([data-odd])')
              ?.focus()
          }
        >
          {text.skipDetails}
        </LinkButton>
      )}
      <span className="sr-only" {...ANNOUNCED_PROPS}>
        {added}
      </span>
    </div>
  );
}
