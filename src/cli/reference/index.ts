/** The generated parts of the manual, as Markdown. The manual's build bundles and runs this file. */
import type { SchemaNode } from '../schema-node.ts';
import { scenarioJsonSchema } from '../schema.ts';
import { systemJsonSchema } from '../system-schema.ts';
import { commandReference } from './commands.ts';
import { fieldTables, linkTo } from './fields.ts';
import type { Outline } from './fields.ts';

const SCENARIO: Outline = {
  sections: {
    '': 'The file',
    sites: 'Sites',
    fibres: 'Fibres',
    hosts: 'Hosts',
    services: 'Services',
    'services.*.keys': 'Kinds of data',
    'services.*.keys.*.flow': 'Flows',
    'services.*.policy': 'Policies',
    'services.*.raft': 'Raft settings',
    'services.*.dynamo': 'Dynamo settings',
    'services.*.nakamoto': 'Nakamoto settings',
    'services.*.tendermint': 'Tendermint settings',
    clients: 'Clients',
    'clients[].workload': 'Workloads',
    crowd: 'Generated clients',
    waitingRoom: 'The waiting room',
    cuts: 'Named partitions',
    timeline: 'Timeline',
    invariants: 'Invariants',
    strategies: 'Strategies',
  },
  repeats: { 'paths[].classes': linkTo('Fibres') },
};

const TIMELINE = linkTo('Timeline', 'scenario-fields.md');

const SYSTEM: Outline = {
  sections: {
    '': 'The file',
    sliders: 'Sliders',
    scoreboard: 'Columns',
    chapters: 'Chapters',
    mechanism: 'Mechanism views',
    demos: 'Demos',
    endings: 'Endings',
    prediction: 'Prediction',
    readings: 'Readings',
    variants: 'Variants',
    claims: 'Claims',
  },
  repeats: {
    scenario: '[Scenario fields](scenario-fields.md)',
    'views[].sliders': linkTo('Sliders'),
    'views[].scoreboard': linkTo('Columns'),
    'chapters[].columns': linkTo('Columns'),
    'demos[].mechanism': linkTo('Mechanism views'),
    'demos[].endings': linkTo('Endings'),
    'demos[].steps[].action': TIMELINE,
    'variants.*.timeline': TIMELINE,
    'readings.*.of': linkTo('Readings'),
  },
};

export function reference(): Record<string, string> {
  const scenario = JSON.parse(scenarioJsonSchema()) as SchemaNode & {
    $defs: { latency: SchemaNode };
  };
  return {
    commands: commandReference(),
    scenario: [
      fieldTables(scenario, SCENARIO),
      fieldTables(scenario.$defs.latency, { sections: { '': 'Latencies' } }),
    ].join('\n\n'),
    system: fieldTables(JSON.parse(systemJsonSchema()) as SchemaNode, SYSTEM),
  };
}
