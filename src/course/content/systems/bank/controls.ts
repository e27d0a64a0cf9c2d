import { SECOND } from '../../../../engine/model.ts';
import { mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import type { SystemControls } from '../../../../engine/systems/controls.ts';
import { JOINT_ACCOUNT_KEY, ACCOUNTS_SERVICE, failoverAfterSeconds } from './scenario.ts';

const STRATEGIES = ['async', 'sync', 'semi-sync', 'majority'];

export const PAGE_CONTROLS: SystemControls = {
  choices: STRATEGIES,
  sliders: [
    {
      id: 'failover',
      steps: [
        { id: 'automatic', settings: failoverAfterSeconds(5) },
        { id: 'operator', settings: failoverAfterSeconds(30) },
      ],
    },
  ],
  views: [{ service: ACCOUNTS_SERVICE, key: JOINT_ACCOUNT_KEY, amounts: [500, 100] }],
  scoreboard: [
    mustBeZeroColumn('lost', 'lag'),
    { reading: 'rpo' },
    { reading: 'rto', related: ['rto-mumbai', 'unanswered'] },
    mustBeZeroColumn('split-brain'),
  ],
  grid: {
    rows: STRATEGIES,
    columns: ['site-lost', 'partition', 'two-faults'],
    cell: ['lost', 'rto', 'split-brain'],
    at: 30 * SECOND,
  },
};
