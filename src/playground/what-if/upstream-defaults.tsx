/** Compares the simulator's defaults with etcd's and Cassandra's, and offers to switch to the real defaults. */
import { useMemo } from 'react';
import { compareDefaults, shippedDefaultsChange } from '../../app/run/as-shipped.ts';
import { usesUpstreamDefaults, isBlockchainMode } from '../../engine/internal.ts';
import type { NamedUpstreamDefault } from '../../engine/internal.ts';
import type { DefaultsComparison } from '../../app/run/as-shipped.ts';
import { list } from '../../ui/text/format.ts';
import type { InspectorMessages } from '../../ui/text/inspector/en/index.ts';
import { PROTOCOL_UI } from '../protocols/index.ts';
import { useActions, useApp, useMessages } from '../../ui/kit/context.ts';
import { Button } from '../../ui/kit/buttons.tsx';
import { inOpening } from '../../app/player/guided.ts';
import { NOT_ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

export function UpstreamDefaultsSection({
  inspectorText,
}: {
  readonly inspectorText: InspectorMessages;
}) {
  const words = inspectorText.asShipped;
  const actions = useActions();
  const run = useApp((state) => state.run);
  // Hide the button during the opening (the guided first-visit introduction), whose run cannot be
  // changed.
  const opening = useApp(inOpening);
  const beside = useMemo(() => compareDefaults(run), [run]);
  const on = usesUpstreamDefaults(run);
  // Hide this section for blockchain protocols, as there are no real-world defaults to compare them with.
  if (!on && beside.every(({ ours }) => isBlockchainMode(ours.model.mode))) return null;
  return (
    <section className="originals">
      <h3>{words.title}</h3>
      <output {...NOT_ANNOUNCED_PROPS}>{on ? <b>{words.on}</b> : words.lead}</output>
      {!opening && (
        <p className="originals-set">
          <Button onClick={() => actions.changeSettings([shippedDefaultsChange(!on)])}>
            {on ? words.back : words.set}
          </Button>
          <small>{words.replays}</small>
        </p>
      )}
      {beside.map((comparison) => (
        <Service
          key={comparison.serviceId}
          inspectorText={inspectorText}
          comparison={comparison}
          usesUpstream={on}
        />
      ))}
    </section>
  );
}

interface DefaultsRow {
  readonly original: NamedUpstreamDefault;
  readonly simulatorDefault: string | undefined;
  readonly upstreamDefault: string | undefined;
}

/**
 * Lists the settings for which the simulator and the real system have different defaults. Omits any
 * setting to which the scenario gives an explicit value.
 */
function rowsOf(
  inspectorText: InspectorMessages,
  { ours, shipped, originals }: DefaultsComparison,
): readonly DefaultsRow[] {
  const { describeDefaults } = PROTOCOL_UI[ours.model.protocol]!;
  const here = describeDefaults(inspectorText, ours, 'ours');
  const there = describeDefaults(inspectorText, shipped, 'shipped');
  return originals
    .map((original) => ({
      original,
      simulatorDefault: here[original.id],
      upstreamDefault: there[original.id],
    }))
    .filter((row) => row.simulatorDefault !== row.upstreamDefault);
}

function Service(props: {
  readonly inspectorText: InspectorMessages;
  readonly comparison: DefaultsComparison;
  readonly usesUpstream: boolean;
}) {
  const { inspectorText, comparison, usesUpstream } = props;
  const { and } = useMessages();
  const words = inspectorText.asShipped;
  const rows = rowsOf(inspectorText, comparison);
  const names = comparison.setByScenario.map((id) => `“${words.names[id]}”`);
  return (
    <>
      {rows.length === 0 ? (
        <p>{words.none}</p>
      ) : (
        <Table
          words={words}
          systemName={comparison.serviceId}
          rows={rows}
          usesUpstream={usesUpstream}
        />
      )}
      {names.length > 0 && (
        <p className="second">{words.setByScenario({ settingNames: list(names, and) })}</p>
      )}
    </>
  );
}

function Table(props: {
  readonly words: InspectorMessages['asShipped'];
  readonly systemName: string;
  readonly rows: readonly DefaultsRow[];
  readonly usesUpstream: boolean;
}) {
  const { words, systemName, rows, usesUpstream } = props;
  const whose = new Set(rows.map(({ original }) => original.whose));
  const [first] = whose;
  const head = (presetName: string, runs: boolean): string =>
    runs ? words.now({ presetName }) : presetName;
  return (
    <table>
      <caption className="sr-only">{`${words.title}: ${systemName}`}</caption>
      <thead>
        <tr>
          <th scope="col">{words.what}</th>
          <th scope="col">{head(words.ours, !usesUpstream)}</th>
          <th scope="col">
            {head(whose.size === 1 && first ? words.whose[first] : words.shipped, usesUpstream)}
          </th>
        </tr>
      </thead>
      {(['this', 'others', 'nobody'] as const).map((who) => {
        const flattering = rows.filter(({ original }) => original.flatters === who);
        return (
          flattering.length > 0 && (
            <tbody key={who}>
              <tr>
                <th scope="rowgroup" colSpan={3}>
                  {words.flatters[who]}
                </th>
              </tr>
              {flattering.map(({ original, simulatorDefault, upstreamDefault }) => (
                <tr key={original.id}>
                  <th scope="row">{words.names[original.id]}</th>
                  <td>{simulatorDefault}</td>
                  <td>
                    {upstreamDefault}{' '}
                    {whose.size > 1 && <small>{words.whose[original.whose]}</small>}
                    {original.sets === null && <small>{words.notSimulated}</small>}
                  </td>
                </tr>
              ))}
            </tbody>
          )
        );
      })}
    </table>
  );
}
