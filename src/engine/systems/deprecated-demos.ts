/** The demos of the deprecated `SYSTEMS`, as released. That format cannot express a step that waits for an event. */
import type { Try } from './deprecated-story.ts';
import type { Setup } from './system.ts';

export const RELEASED_DEMOS: Readonly<
  Record<string, { readonly picture: Setup; readonly tries: readonly Try[] }>
> = {
  trains: {
    picture: { variant: 'cut', strategy: 'wait' },
    tries: [
      {
        id: 'wait',
        from: 5_000_000,
        look: 'borivali',
        sight: { service: 'boards', key: 'expected' },
        steps: [
          { after: 0, deed: { kind: 'cut', fibres: ['dadar-andheri'] } },
          {
            after: 300_000,
            deed: { kind: 'invoke', client: 'kabir', act: { kind: 'check', key: 'expected' } },
            turns: true,
          },
        ],
      },
      {
        id: 'guess',
        from: 5_000_000,
        look: 'borivali',
        sight: { service: 'boards', key: 'expected' },
        steps: [
          { after: 0, deed: { kind: 'rule', mode: 'ap' } },
          { after: 0, deed: { kind: 'cut', fibres: ['dadar-andheri'] } },
          {
            after: 7_000_000,
            deed: { kind: 'invoke', client: 'kabir', act: { kind: 'check', key: 'expected' } },
            turns: true,
          },
        ],
      },
      {
        id: 'say-how-old',
        from: 5_000_000,
        look: 'borivali',
        sight: { service: 'boards', key: 'expected' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'say-how-old' } },
          { after: 0, deed: { kind: 'cut', fibres: ['dadar-andheri'] } },
          {
            after: 7_000_000,
            deed: { kind: 'invoke', client: 'kabir', act: { kind: 'check', key: 'expected' } },
            turns: true,
          },
          {
            after: 11_500_000,
            deed: { kind: 'invoke', client: 'kabir', act: { kind: 'check', key: 'expected' } },
            turns: true,
          },
        ],
      },
      {
        id: 'control',
        from: 5_000_000,
        look: 'dadar',
        sight: { service: 'boards', key: 'expected' },
        steps: [
          { after: 0, deed: { kind: 'cut', fibres: ['mumbai-central-dadar'] } },
          {
            after: 7_000_000,
            deed: { kind: 'invoke', client: 'kabir', act: { kind: 'check', key: 'expected' } },
            turns: true,
          },
        ],
      },
    ],
  },
  merging: {
    picture: {},
    tries: [
      {
        id: 'alone',
        from: 8_500_000,
        look: 'delhi-1',
        sight: { service: 'likes', key: 'likes' },
        steps: [
          {
            after: 0,
            deed: { kind: 'cut', fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'] },
          },
        ],
      },
      {
        id: 'together',
        from: 50_000_000,
        look: 'delhi-1',
        sight: { service: 'likes', key: 'likes' },
        steps: [
          {
            after: 0,
            deed: { kind: 'cut', fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'] },
          },
          { after: 6_000_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'later-wins',
        from: 50_000_000,
        look: 'delhi-1',
        sight: { service: 'likes', key: 'likes' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'later-wins' } },
          {
            after: 0,
            deed: { kind: 'cut', fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'] },
          },
          { after: 6_000_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'list',
        from: 8_500_000,
        look: 'mumbai-1',
        sight: { service: 'shared', key: 'list' },
        steps: [
          {
            after: 0,
            deed: {
              kind: 'invoke',
              client: 'meera',
              act: {
                kind: 'change',
                key: 'list',
                change: { kind: 'act', name: 'add', fields: { item: 'candles' } },
              },
            },
          },
          {
            after: 1_000_000,
            deed: { kind: 'cut', fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'] },
            turns: true,
          },
          {
            after: 1_500_000,
            deed: {
              kind: 'invoke',
              client: 'meera',
              act: {
                kind: 'change',
                key: 'list',
                change: { kind: 'act', name: 'remove', fields: { item: 'candles' } },
              },
            },
          },
          {
            after: 2_500_000,
            deed: {
              kind: 'invoke',
              client: 'kabir',
              act: {
                kind: 'change',
                key: 'list',
                change: { kind: 'act', name: 'add', fields: { item: 'candles' } },
              },
            },
          },
          { after: 4_000_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'page',
        from: 8_500_000,
        look: 'mumbai-1',
        sight: { service: 'shared', key: 'page' },
        steps: [
          {
            after: 0,
            deed: { kind: 'cut', fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'] },
          },
          {
            after: 500_000,
            deed: {
              kind: 'invoke',
              client: 'meera',
              act: {
                kind: 'change',
                key: 'page',
                change: { kind: 'act', name: 'write', fields: { text: 'Meera brings sweets. ' } },
              },
            },
          },
          {
            after: 500_000,
            deed: {
              kind: 'invoke',
              client: 'kabir',
              act: {
                kind: 'change',
                key: 'page',
                change: { kind: 'act', name: 'write', fields: { text: 'Kabir brings lamps. ' } },
              },
            },
          },
          { after: 5_500_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'seats',
        from: 11_500_000,
        look: 'delhi-1',
        sight: { service: 'seats', key: 'seats' },
        steps: [
          {
            after: 0,
            deed: { kind: 'cut', fibres: ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'] },
          },
          {
            after: 700_000,
            deed: {
              kind: 'invoke',
              client: 'imran',
              act: { kind: 'change', key: 'seats', change: { kind: 'pay', amount: 1 } },
            },
          },
          {
            after: 700_000,
            deed: {
              kind: 'invoke',
              client: 'priya',
              act: { kind: 'change', key: 'seats', change: { kind: 'pay', amount: 1 } },
            },
          },
          {
            after: 700_000,
            deed: {
              kind: 'invoke',
              client: 'joseph',
              act: { kind: 'change', key: 'seats', change: { kind: 'pay', amount: 1 } },
            },
          },
          { after: 4_000_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
    ],
  },
  upi: {
    picture: { variant: 'cut' },
    tries: [
      {
        id: 'way',
        from: 3_000_000,
        look: 'bank-bengaluru-1',
        sight: { service: 'switch', key: 'bank-mumbai:meera' },
        steps: [
          {
            after: 0,
            deed: {
              kind: 'invoke',
              client: 'meera',
              act: {
                kind: 'change',
                key: 'bank-mumbai:meera',
                change: {
                  kind: 'act',
                  name: 'pay-to',
                  fields: { to: 'bank-bengaluru:divya', amount: 300 },
                },
              },
            },
            turns: true,
          },
        ],
      },
      {
        id: 'pending',
        from: 3_000_000,
        look: 'bank-bengaluru-1',
        sight: { service: 'switch', key: 'bank-mumbai:meera' },
        steps: [
          { after: 0, deed: { kind: 'cut', fibres: ['bank-bengaluru-line'] } },
          {
            after: 500_000,
            deed: {
              kind: 'invoke',
              client: 'meera',
              act: {
                kind: 'change',
                key: 'bank-mumbai:meera',
                change: {
                  kind: 'act',
                  name: 'pay-to',
                  fields: { to: 'bank-bengaluru:divya', amount: 300 },
                },
              },
            },
            turns: true,
          },
          { after: 17_500_000, deed: { kind: 'watch' }, holds: true },
          { after: 20_000_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'returned',
        from: 3_000_000,
        look: 'bank-bengaluru-1',
        sight: { service: 'switch', key: 'bank-mumbai:meera' },
        steps: [
          { after: 0, deed: { kind: 'cut', fibres: ['bank-bengaluru-line'] } },
          {
            after: 500_000,
            deed: {
              kind: 'invoke',
              client: 'divya',
              act: {
                kind: 'change',
                key: 'bank-bengaluru:divya',
                change: {
                  kind: 'act',
                  name: 'pay-to',
                  fields: { to: 'bank-mumbai:meera', amount: 300 },
                },
              },
            },
            turns: true,
          },
          { after: 17_500_000, deed: { kind: 'watch' }, holds: true },
          { after: 20_000_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'hasty',
        from: 3_000_000,
        look: 'bank-bengaluru-1',
        sight: { service: 'switch', key: 'bank-mumbai:meera' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'hasty' } },
          {
            after: 0,
            deed: {
              kind: 'block',
              pairs: [
                ['bank-bengaluru-1', 'switch-mumbai'],
                ['bank-bengaluru-1', 'switch-hyderabad'],
                ['bank-bengaluru-1', 'switch-chennai'],
                ['bank-bengaluru-1', 'bank-mumbai-1'],
                ['bank-bengaluru-1', 'bank-mumbai-2'],
                ['bank-bengaluru-1', 'bank-mumbai-3'],
                ['bank-bengaluru-1', 'bank-delhi-1'],
                ['bank-bengaluru-1', 'bank-delhi-2'],
                ['bank-bengaluru-1', 'bank-delhi-3'],
                ['bank-bengaluru-2', 'switch-mumbai'],
                ['bank-bengaluru-2', 'switch-hyderabad'],
                ['bank-bengaluru-2', 'switch-chennai'],
                ['bank-bengaluru-2', 'bank-mumbai-1'],
                ['bank-bengaluru-2', 'bank-mumbai-2'],
                ['bank-bengaluru-2', 'bank-mumbai-3'],
                ['bank-bengaluru-2', 'bank-delhi-1'],
                ['bank-bengaluru-2', 'bank-delhi-2'],
                ['bank-bengaluru-2', 'bank-delhi-3'],
                ['bank-bengaluru-3', 'switch-mumbai'],
                ['bank-bengaluru-3', 'switch-hyderabad'],
                ['bank-bengaluru-3', 'switch-chennai'],
                ['bank-bengaluru-3', 'bank-mumbai-1'],
                ['bank-bengaluru-3', 'bank-mumbai-2'],
                ['bank-bengaluru-3', 'bank-mumbai-3'],
                ['bank-bengaluru-3', 'bank-delhi-1'],
                ['bank-bengaluru-3', 'bank-delhi-2'],
                ['bank-bengaluru-3', 'bank-delhi-3'],
              ],
            },
          },
          {
            after: 500_000,
            deed: {
              kind: 'invoke',
              client: 'meera',
              act: {
                kind: 'change',
                key: 'bank-mumbai:meera',
                change: {
                  kind: 'act',
                  name: 'pay-to',
                  fields: { to: 'bank-bengaluru:divya', amount: 300 },
                },
              },
            },
            turns: true,
          },
          { after: 8_000_000, deed: { kind: 'repair' } },
        ],
      },
      {
        id: 'two-phase',
        from: 3_000_000,
        look: 'bank-bengaluru-1',
        sight: { service: 'switch', key: 'bank-mumbai:meera' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'two-phase' } },
          { after: 0, deed: { kind: 'cut', fibres: ['bank-bengaluru-line'] } },
          {
            after: 500_000,
            deed: {
              kind: 'invoke',
              client: 'meera',
              act: {
                kind: 'change',
                key: 'bank-mumbai:meera',
                change: {
                  kind: 'act',
                  name: 'pay-to',
                  fields: { to: 'bank-bengaluru:divya', amount: 300 },
                },
              },
            },
            turns: true,
          },
          { after: 8_000_000, deed: { kind: 'repair' } },
        ],
      },
    ],
  },
  'upi-evening': {
    picture: {},
    tries: [
      {
        id: 'evening',
        from: 62_000_000,
        look: 'bank-bengaluru-1',
        sight: { service: 'switch', key: 'bank-mumbai:meera' },
        steps: [
          { after: 0, deed: { kind: 'speed', factor: 4 } },
          { after: 8_000_000, deed: { kind: 'watch' }, turns: true },
          { after: 23_000_000, deed: { kind: 'watch' }, turns: true },
          { after: 36_000_000, deed: { kind: 'watch' }, holds: true },
          { after: 38_000_000, deed: { kind: 'watch' }, turns: true },
          { after: 58_000_000, deed: { kind: 'watch' } },
        ],
      },
      {
        id: 'storm',
        from: 62_000_000,
        look: 'switch-hyderabad',
        sight: { service: 'switch', key: 'bank-mumbai:meera' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'storm' } },
          { after: 0, deed: { kind: 'speed', factor: 4 } },
          { after: 23_000_000, deed: { kind: 'watch' }, turns: true },
          { after: 36_000_000, deed: { kind: 'watch' }, holds: true },
          { after: 38_000_000, deed: { kind: 'watch' }, turns: true },
          { after: 58_000_000, deed: { kind: 'watch' } },
        ],
      },
      {
        id: 'storm-breaker',
        from: 62_000_000,
        look: 'bank-bengaluru-1',
        sight: { service: 'switch', key: 'bank-mumbai:meera' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'storm-breaker' } },
          { after: 0, deed: { kind: 'speed', factor: 4 } },
          {
            after: 17_000_000,
            deed: {
              kind: 'invoke',
              client: 'meera',
              act: {
                kind: 'change',
                key: 'bank-mumbai:meera',
                change: {
                  kind: 'act',
                  name: 'pay-to',
                  fields: { to: 'bank-bengaluru:divya', amount: 300 },
                },
              },
            },
            turns: true,
          },
          { after: 18_000_000, deed: { kind: 'watch' }, holds: true },
          { after: 38_000_000, deed: { kind: 'watch' }, turns: true },
          { after: 58_000_000, deed: { kind: 'watch' } },
        ],
      },
    ],
  },
  paytm: {
    picture: { variant: 'wallet', strategy: 'later-wins' },
    tries: [
      {
        id: 'both',
        from: 2_000_000,
        look: 'delhi',
        sight: { service: 'wallet', key: 'wallet' },
        steps: [
          {
            after: 0,
            deed: {
              kind: 'cut',
              fibres: [
                'mumbai-bengaluru',
                'mumbai-hyderabad',
                'delhi-bengaluru',
                'delhi-hyderabad',
              ],
            },
          },
          {
            after: 2_000_000,
            deed: {
              kind: 'invoke',
              client: 'divya',
              act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 200 } },
            },
          },
          {
            after: 3_000_000,
            deed: {
              kind: 'invoke',
              client: 'kabir',
              act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 200 } },
            },
            turns: true,
          },
          { after: 6_500_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'later-wins',
        from: 2_000_000,
        look: 'delhi',
        sight: { service: 'wallet', key: 'wallet' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'later-wins' } },
          {
            after: 0,
            deed: {
              kind: 'cut',
              fibres: [
                'mumbai-bengaluru',
                'mumbai-hyderabad',
                'delhi-bengaluru',
                'delhi-hyderabad',
              ],
            },
          },
          {
            after: 2_000_000,
            deed: {
              kind: 'invoke',
              client: 'divya',
              act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 200 } },
            },
          },
          {
            after: 3_000_000,
            deed: {
              kind: 'invoke',
              client: 'kabir',
              act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 200 } },
            },
            turns: true,
          },
          { after: 6_500_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'shared-out',
        from: 2_000_000,
        look: 'delhi',
        sight: { service: 'wallet', key: 'wallet' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'shared-out' } },
          {
            after: 0,
            deed: {
              kind: 'cut',
              fibres: [
                'mumbai-bengaluru',
                'mumbai-hyderabad',
                'delhi-bengaluru',
                'delhi-hyderabad',
              ],
            },
          },
          {
            after: 2_000_000,
            deed: {
              kind: 'invoke',
              client: 'divya',
              act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 50 } },
            },
          },
          {
            after: 3_000_000,
            deed: {
              kind: 'invoke',
              client: 'kabir',
              act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 200 } },
            },
            turns: true,
          },
          { after: 6_500_000, deed: { kind: 'repair' } },
        ],
      },
      {
        id: 'majority',
        from: 2_000_000,
        look: 'delhi',
        sight: { service: 'wallet', key: 'wallet' },
        steps: [
          { after: 0, deed: { kind: 'strategy', name: 'majority' } },
          {
            after: 0,
            deed: {
              kind: 'cut',
              fibres: [
                'mumbai-bengaluru',
                'mumbai-hyderabad',
                'delhi-bengaluru',
                'delhi-hyderabad',
              ],
            },
          },
          {
            after: 2_000_000,
            deed: {
              kind: 'invoke',
              client: 'divya',
              act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 200 } },
            },
          },
          {
            after: 3_000_000,
            deed: {
              kind: 'invoke',
              client: 'kabir',
              act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 200 } },
            },
            turns: true,
          },
          { after: 6_500_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'card',
        from: 2_000_000,
        look: 'delhi',
        sight: { service: 'cards', key: 'cards:family' },
        steps: [
          { after: 0, deed: { kind: 'speed', factor: 1 } },
          {
            after: 0,
            deed: {
              kind: 'cut',
              fibres: [
                'mumbai-bengaluru',
                'mumbai-hyderabad',
                'delhi-bengaluru',
                'delhi-hyderabad',
              ],
            },
          },
          {
            after: 2_000_000,
            deed: {
              kind: 'invoke',
              client: 'divya-card',
              act: { kind: 'change', key: 'cards:family', change: { kind: 'pay', amount: 400 } },
            },
          },
          {
            after: 3_000_000,
            deed: {
              kind: 'invoke',
              client: 'kabir-card',
              act: { kind: 'change', key: 'cards:family', change: { kind: 'pay', amount: 300 } },
            },
            turns: true,
          },
          { after: 8_500_000, deed: { kind: 'repair' }, turns: true },
        ],
      },
      {
        id: 'neft',
        from: 6_000_000,
        look: 'delhi',
        sight: { service: 'neft', key: 'neft:family' },
        steps: [
          { after: 0, deed: { kind: 'speed', factor: 1 } },
          {
            after: 0,
            deed: {
              kind: 'cut',
              fibres: [
                'mumbai-bengaluru',
                'mumbai-hyderabad',
                'delhi-bengaluru',
                'delhi-hyderabad',
              ],
            },
          },
          {
            after: 1_500_000,
            deed: {
              kind: 'invoke',
              client: 'divya-neft',
              act: { kind: 'change', key: 'neft:family', change: { kind: 'pay', amount: 400 } },
            },
          },
          {
            after: 2_000_000,
            deed: {
              kind: 'invoke',
              client: 'kabir-neft',
              act: { kind: 'change', key: 'neft:family', change: { kind: 'pay', amount: 300 } },
            },
            turns: true,
          },
          { after: 7_000_000, deed: { kind: 'repair' }, turns: true },
          { after: 10_000_000, deed: { kind: 'watch' } },
        ],
      },
      {
        id: 'crowd',
        from: 20_000_000,
        look: 'delhi',
        sight: { service: 'wallet', key: 'wallet-32' },
        steps: [
          { after: 0, deed: { kind: 'speed', factor: 4 } },
          {
            after: 0,
            deed: {
              kind: 'cut',
              fibres: [
                'mumbai-bengaluru',
                'mumbai-hyderabad',
                'delhi-bengaluru',
                'delhi-hyderabad',
              ],
            },
          },
          { after: 30_000_000, deed: { kind: 'repair' }, turns: true },
          { after: 36_000_000, deed: { kind: 'watch' } },
        ],
      },
    ],
  },
};
