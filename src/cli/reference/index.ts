/** The generated parts of the manual, as Markdown. The manual's build bundles and runs this file. */
import type { SchemaNode } from '../schema-node.ts';
import { scenarioJsonSchema } from '../schema.ts';
import { systemJsonSchema } from '../system-schema.ts';
import { commandReferenceMarkdown } from './commands.ts';
import { fieldTablesMarkdown, headingLink } from './fields.ts';
import type { FieldTableOutline } from './fields.ts';

const SCENARIO: FieldTableOutline = {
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
  repeats: { 'paths[].classes': headingLink('Fibres') },
};

const TIMELINE = headingLink('Timeline', 'scenario-fields.md');

const SYSTEM: FieldTableOutline = {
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
    'views[].sliders': headingLink('Sliders'),
    'views[].scoreboard': headingLink('Columns'),
    'chapters[].columns': headingLink('Columns'),
    'demos[].mechanism': headingLink('Mechanism views'),
    'demos[].endings': headingLink('Endings'),
    'demos[].steps[].action': TIMELINE,
    'variants.*.timeline': TIMELINE,
    'readings.*.of': headingLink('Readings'),
  },
};

export function generateManualSections(): Record<string, string> {
  const scenario = JSON.parse(scenarioJsonSchema()) as SchemaNode & {
    $defs: { latency: SchemaNode };
  };
  return {
    commands: commandReferenceMarkdown(),
    scenario: [
      fieldTablesMarkdown(scenario, SCENARIO),
      fieldTablesMarkdown(scenario.$defs.latency, { sections: { '': 'Latencies' } }),
    ].join('\n\n'),
    system: fieldTablesMarkdown(JSON.parse(systemJsonSchema()) as SchemaNode, SYSTEM),
  };
}
