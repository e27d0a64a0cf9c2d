/**
 * Lists, read-only, the scenario's values that affect a run but have no field in the editor's form.
 */
import { scenarioModelCard } from '../../engine/internal.ts';
import type { Scenario } from '../../engine/internal.ts';
import { useEditor } from './context.ts';
import { CollapsibleSection } from './folds.tsx';

/**
 * For each part of the scenario, the fields that the read-only list omits: those that the form
 * already shows, and those that are purely descriptive.
 */
const SHOWN = {
  scenario:
    'version name duration detectionDelay sites fibres hosts services clients crowd cuts timeline system strategies',
  fibres: 'id a b latency reverse loss capacity',
  hosts: 'id site disk clockOffset serviceMicros queue',
  services: 'mode switchable hosts initial read write quorum readRepair',
  clients: 'id site service host key access deadline retries',
  crowd: 'size deadline',
};

function othersIn(path: string, item: object, shown: string): [string, unknown][] {
  return Object.entries(item)
    .filter(([name]) => !shown.split(' ').includes(name))
    .map(([name, value]) => [path + name, value]);
}

const otherValuesOf = (draft: Scenario) => [
  ...(['fibres', 'hosts', 'clients'] as const).flatMap((list) =>
    draft[list].flatMap((item) => othersIn(`${list}.${item.id}.`, item, SHOWN[list])),
  ),
  ...Object.entries(draft.services).flatMap(([id, service]) =>
    othersIn(`services.${id}.`, service, SHOWN.services),
  ),
  ...othersIn('crowd.', draft.crowd ?? {}, SHOWN.crowd),
  ...othersIn('', draft, SHOWN.scenario),
];

function Values() {
  const { draft, text, problems } = useEditor();
  const inForce = problems.length > 0 ? [] : scenarioModelCard(draft).services;
  const rows = [
    ...otherValuesOf(draft),
    ...inForce.map(({ id, config }) => [text.inForce({ name: id }), config] as const),
  ];
  if (rows.length === 0) return <p>{text.empty}</p>;
  return (
    <dl className="edit-others">
      {rows.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <code>{JSON.stringify(value, null, 1)}</code>
          </dd>
        </div>
      ))}
    </dl>
  );
}

export const ReadOnlyValuesSection = () => (
  <CollapsibleSection name="others">
    <Values />
  </CollapsibleSection>
);
