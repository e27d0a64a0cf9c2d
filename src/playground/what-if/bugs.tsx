import { Fragment, useId, useMemo } from 'react';
import type { ReactNode } from 'react';
import { isTaughtBug } from '../../engine/internal.ts';
import { changesToEnableBug, injectedBugGroups, paxosSetupFor } from '../../app/run/bugs.ts';
import type { InjectedBugGroup, InjectedBugName } from '../../app/run/bugs.ts';
import { list } from '../../ui/text/format.ts';
import { loadBugMessages } from '../../ui/text/bugs/load.ts';
import type { BugMessages } from '../../ui/text/bugs/en.ts';
import { QuietButton } from '../../ui/kit/buttons.tsx';
import { useActions, useApp, useMessages, useShell } from '../../ui/kit/context.ts';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { findFeatureService } from '../../ui/kit/registry.ts';
import { MaskingSafeguardsNote } from './safeguards/hiding.tsx';
import { linkGlossaryTerms } from '../../ui/kit/terms.tsx';
import './bugs.css';

export function InjectedBugs() {
  const messages = usePanelChunk(loadBugMessages);
  const run = useApp((state) => state.run);
  const groups = useMemo(() => injectedBugGroups(run), [run]);
  if (!messages) return null;
  return linkGlossaryTerms(
    <>
      <p>{messages.lead}</p>
      <p className="second">{messages.striped}</p>
      {groups.map((group) => (
        <Group key={group.protocol} text={messages} group={group} />
      ))}
    </>,
  );
}

interface GroupProps {
  readonly text: BugMessages;
  readonly group: InjectedBugGroup;
}

/** Lists one protocol's injectable bugs. Starts collapsed if the current mode uses another protocol. */
function Group({ text, group }: GroupProps) {
  const words = useMessages();
  const { modes, requiredMode } = group;
  const title = text.protocol({
    protocolName: words.rules[modes[0]!].protocolName,
    modeNames: list(
      modes.map((mode) => words.rules[mode].technicalName),
      words.and,
    ),
  });
  if (requiredMode === null) return <BugOptions text={text} group={group} legend={title} />;
  return (
    <details className="mistakes-other">
      <summary>{title}</summary>
      <p className="second">
        {text.switchesMode({ mode: words.rules[requiredMode].technicalName })}
      </p>
      <BugOptions text={text} group={group} legend={<span className="sr-only">{title}</span>} />
    </details>
  );
}

function BugOptions({
  text: messages,
  group,
  legend,
}: GroupProps & { readonly legend: ReactNode }) {
  const radios = useId();
  const shell = useShell();
  const openAnswer = findFeatureService('openSafeguardAnswer');
  const actions = useActions();
  const run = useApp((state) => state.run);
  const { names, enabledBug, requiredMode, protocol } = group;
  const isOn = (name: InjectedBugName | null): boolean =>
    requiredMode === null && enabledBug === name;
  const choose = (name: InjectedBugName | null) => () => {
    const paxos = paxosSetupFor(run, name);
    const changes = [...changesToEnableBug(run, protocol, name), ...(paxos?.changes ?? [])];
    actions.changeSettings(changes, paxos?.mode ?? requiredMode ?? undefined);
  };
  const option = (name: InjectedBugName | null, title: string, text: string) => (
    <Fragment key={title}>
      <label className="mistake">
        <input type="radio" name={radios} checked={isOn(name)} onChange={choose(name)} />
        <b>{title}</b>
        <small>{text}</small>
      </label>
      {name !== null && isOn(name) && <MaskingSafeguardsNote bug={name} />}
      {name !== null && isOn(name) && isTaughtBug(name) && openAnswer && (
        <div className="mistake-show">
          <QuietButton onClick={() => openAnswer(shell, { bug: name })}>
            {messages.show}
          </QuietButton>
        </div>
      )}
    </Fragment>
  );
  return (
    <fieldset className="mistakes">
      <legend>{legend}</legend>
      {requiredMode === null && option(null, messages.sound, messages.soundMeans)}
      {names.map((name) => option(name, messages.list[name].name, messages.list[name].text))}
    </fieldset>
  );
}
