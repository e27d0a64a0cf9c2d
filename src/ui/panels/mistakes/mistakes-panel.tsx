/** Broken on purpose: the mistakes of the protocol in use, one of which can be switched on. */
import { Fragment, useId, useMemo } from 'react';
import type { ReactNode } from 'react';
import { mistakeChange, mistakeGroups } from '../../../store/run/mistakes.ts';
import type { MistakeGroup, MistakeName } from '../../../store/run/mistakes.ts';
import { list } from '../../../words/format.ts';
import { loadMistakes } from '../../../words/load-mistakes.ts';
import type { MistakeMessages } from '../../../words/load-mistakes.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { useActions, useApp, useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { Show } from './show.tsx';
import './mistakes.css';

export function MistakesPanel() {
  const says = usePanelPart(loadMistakes);
  const run = useApp((state) => state.run);
  const groups = useMemo(() => mistakeGroups(run), [run]);
  if (!says) return null;
  return (
    <Panel title={says.title}>
      <p>{says.lead}</p>
      <p className="second">{says.striped}</p>
      {groups.map((group) => (
        <Group key={group.protocol} says={says} group={group} />
      ))}
    </Panel>
  );
}

interface Place {
  readonly says: MistakeMessages;
  readonly group: MistakeGroup;
}

/** Folded where choosing one would change the rule, too. */
function Group({ says, group }: Place) {
  const words = useWords();
  const { modes, rule } = group;
  const title = says.protocol({
    name: words.rules[modes[0]!].system,
    rules: list(
      modes.map((mode) => words.rules[mode].term),
      words.and,
    ),
  });
  if (rule === null) return <Mistakes says={says} group={group} legend={title} />;
  return (
    <details className="mistakes-other">
      <summary>{title}</summary>
      <p className="second">{says.otherRule({ rule: words.rules[rule].term })}</p>
      <Mistakes says={says} group={group} legend={<span className="sr-only">{title}</span>} />
    </details>
  );
}

function Mistakes({ says, group, legend }: Place & { readonly legend: ReactNode }) {
  const radios = useId();
  const actions = useActions();
  const run = useApp((state) => state.run);
  const { names, on, rule, protocol } = group;
  const isOn = (name: MistakeName | null): boolean => rule === null && on === name;
  const choose = (name: MistakeName | null) => () =>
    actions.tune(mistakeChange(run, protocol, name), rule ?? undefined);
  const option = (name: MistakeName | null, title: string, text: string) => (
    <Fragment key={title}>
      <label className="mistake">
        <input type="radio" name={radios} checked={isOn(name)} onChange={choose(name)} />
        <b>{title}</b>
        <small>{text}</small>
      </label>
      {name !== null && isOn(name) && <Show says={says} mistake={name} />}
    </Fragment>
  );
  return (
    <fieldset className="mistakes">
      <legend>{legend}</legend>
      {rule === null && option(null, says.sound, says.soundMeans)}
      {names.map((name) => option(name, says.list[name].name, says.list[name].text))}
    </fieldset>
  );
}
