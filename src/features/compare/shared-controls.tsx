import { useApp, useScreen, useShell } from '../../kit/context.ts';
import { shownPhones } from '../../kit/screen.ts';
import { PhoneButtons } from '../../screen/phones/phone-buttons.tsx';
import { Owner } from '../../screen/phones/phone-row.tsx';
import { hasFlows } from '../../wording/has-flows.ts';
import { personInitial, personName } from '../../i18n/names.ts';
import type { CompareMessages } from '../../i18n/compare/en.ts';

export function SharedPhoneControls({ text }: { readonly text: CompareMessages }) {
  const { words } = useShell();
  const phones = useApp((state) => state.summary.phones);
  const screen = useScreen((state) => state);
  const isFlow = useApp(hasFlows);
  if (phones.length === 0) return null;
  return (
    <section className="lanes-hands" aria-label={text.sharedControls}>
      <b>{text.sharedControls}</b>
      {shownPhones(screen, phones).map(({ client }, index) => {
        const name = personName(words, client);
        const square = phones.findIndex((phone) => phone.client === client) % 2 === 1;
        return (
          <div key={client}>
            <span className={`badge badge-${square ? 'square' : 'disc'}`} aria-hidden="true">
              {personInitial(words, client)}
            </span>
            {isFlow ? (
              <Owner client={client} name={name} index={index} />
            ) : (
              <span className="only-wide">{name}</span>
            )}
            <PhoneButtons client={client} index={index} name={name} />
          </div>
        );
      })}
    </section>
  );
}
