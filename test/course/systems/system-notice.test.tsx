import { screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { mumbai } from '../../../src/engine/internal.ts';
import type { Scenario, Language } from '../../../src/engine/internal.ts';
import { newRunOf } from '../../../src/formats/scenario/run-file.ts';
import { encodeLink } from '../../../src/formats/link/link.ts';
import { parseRunFileText } from '../../../src/app/persistence/documents.ts';
import { renderApp } from '../../ui/shell/render-app.tsx';

const demos = [{ id: 'visit', from: 0, host: 'atlantis', steps: [{ after: 0 }] }];
const readings = { constructor: { measure: 'moneyCreated' } };

it.each<[Language, NonNullable<Scenario['system']>, RegExp]>([
  [
    'en',
    { demos },
    /left out: demos\.visit\. .*demos\.0\.host: there is no host called “atlantis”/,
  ],
  ['hi-Latn', { demos }, /chhod diye gaye: demos\.visit\. .*atlantis/],
  ['hi', { demos }, /छोड़ दिए गए: demos\.visit। .*atlantis/],
  ['en', { variantOf: 'tram' }, /without its system.*variantOf: there is no system called “tram”/],
  ['en', { variantOf: { version: 1 } }, /without its system.*variantOf\.name is missing/],
  ['en', { readings }, /left out: readings\.constructor\. .*a name other than constructor/],
])(
  'the app shows a notice when it drops invalid system data from a share link: language %s, data %j',
  async (language, system, text) => {
    const page = await renderApp({ free: true, language });
    const link = encodeLink({ run: newRunOf({ ...mumbai, name: 'own', system }), playhead: 0 });
    page.actions.openLink(link.ok ? link.value : '');
    await vi.waitFor(
      () => {
        page.settle();
        expect(screen.getAllByText(text)).not.toHaveLength(0);
      },
      { timeout: 5000 },
    );
  },
);

it('opening a system file fails with a notice if one of its metrics is named `constructor`', () => {
  expect(
    parseRunFileText(JSON.stringify({ version: 1, scenario: mumbai, readings })),
  ).toMatchObject({
    notice: { parameters: { kind: 'out-of-range', field: 'readings.constructor' } },
  });
});
