import { Fragment, useEffect, useRef, useState } from 'react';
import { displayedDataOf } from '../../app/run/focus.ts';
import type { ChallengeId } from '../model.ts';
import { placeName } from '../../ui/text/names.ts';
import { LinkButton, QuietButton, ToolButton } from '../../ui/kit/buttons.tsx';
import { useApp, useMessages, useShell } from '../../ui/kit/context.ts';
import { ToolIcon } from '../../ui/kit/icons/icons.tsx';
import { findChallenge } from './protocol-draft.ts';
import { PROTOCOL_API, isCalledOnlyIfExported, protocolApiMembers } from './interface.ts';
import type { ProtocolApiObject } from './interface.ts';
import { localizedStarterCode } from './starter.ts';
import type { TextProps } from './text/load.ts';
import { useWorkbench } from './use-workbench.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

export type HelpTopic = 'reference' | 'hints';

const withCode = (sentence: string) =>
  sentence.split('`').map((part, at) => (at % 2 === 1 ? <code key={at}>{part}</code> : part));

/**
 * Shows the API reference or a challenge's hints. The panel covers the map instead of the editor,
 * so that the user can read it while typing.
 */
export function CodeHelpPanel({
  text,
  topic,
  onClose,
}: TextProps & { readonly topic: HelpTopic | null; readonly onClose: () => void }) {
  const { buttons } = useMessages();
  const { challenge } = useWorkbench();
  const heading = useRef<HTMLHeadingElement>(null);
  const [shownCount, setShownCount] = useState(1);
  useEffect(() => {
    if (topic) heading.current?.focus();
  }, [topic]);
  if (!topic) return null;
  return (
    <section key={topic} className="code-help" aria-label={text.help[topic]}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {text.help[topic]}
        </h2>
        <ToolButton aria-label={buttons.close} onClick={onClose}>
          <ToolIcon kind="close" />
        </ToolButton>
      </header>
      {topic === 'hints' && challenge ? (
        <Hints
          text={text}
          challenge={challenge}
          shownCount={shownCount}
          onMore={() => setShownCount(shownCount + 1)}
        />
      ) : (
        <Reference text={text} />
      )}
    </section>
  );
}

function Reference({ text }: TextProps) {
  const words = useMessages();
  const { hosts } = displayedDataOf(useApp((state) => state.scenario)).settings;
  const replicas = hosts.map((host, id) => `\`${id}\`\u00a0${placeName(words, host)}`).join(', ');
  const prefixes: Partial<Record<ProtocolApiObject, string>> = { handlers: '', list: 'node.list.' };
  return (
    <>
      <p>{withCode(text.help.introduction({ replicas }))}</p>
      {(Object.keys(PROTOCOL_API) as ProtocolApiObject[]).map((owner) => (
        <Fragment key={owner}>
          <h3>{text.help.owners[owner]}</h3>
          <dl>
            {protocolApiMembers(owner, text.members).map(({ name, parameters, description }) => (
              <div key={name}>
                <dt>
                  <code>
                    {isCalledOnlyIfExported(name) && 'export function '}
                    {prefixes[owner] ?? `${owner}.`}
                    <b>{name}</b>
                    {parameters}
                  </code>
                </dt>
                <dd>{withCode(description)}</dd>
              </div>
            ))}
          </dl>
        </Fragment>
      ))}
      <h3>{text.help.rulesTitle}</h3>
      <ul>
        {text.help.rules.map((sentence) => (
          <li key={sentence}>{withCode(sentence)}</li>
        ))}
      </ul>
    </>
  );
}

function Hints(
  props: TextProps & {
    readonly challenge: ChallengeId;
    readonly shownCount: number;
    readonly onMore: () => void;
  },
) {
  const { text, challenge, shownCount, onMore } = props;
  const { workbench } = useWorkbench();
  const { solution } = findChallenge(challenge)!;
  const starter = localizedStarterCode(challenge, useShell().language);
  const hints = text.hints[challenge];
  const replace = (source: string): void => {
    workbench.replace(source);
    // Scroll to the editor to show the new code. On a phone, the editor is above the hints and may
    // be out of view.
    document.querySelector('.code-editor')?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <>
      <ol {...ANNOUNCED_PROPS}>
        {hints.slice(0, shownCount).map((hint) => (
          <li key={hint}>{withCode(hint)}</li>
        ))}
      </ol>
      <QuietButton aria-disabled={shownCount >= hints.length} onClick={onMore}>
        {text.help.nextHint}
      </QuietButton>
      <details>
        <summary>{text.help.solution}</summary>
        {solution === null ? (
          <p>{text.lessons[challenge]}</p>
        ) : (
          <>
            <pre>{solution}</pre>
            <QuietButton onClick={() => replace(solution)}>{text.help.useSolution}</QuietButton>
          </>
        )}
      </details>
      <LinkButton onClick={() => replace(starter)}>{text.help.startOver}</LinkButton>
      <p>
        <small>{text.help.staysSaved}</small>
      </p>
    </>
  );
}
