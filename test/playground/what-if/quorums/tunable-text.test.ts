import { describe, expect, it } from 'vitest';
import { quorumAnalysisOf } from '../../../../src/engine/analysis/quorum-analysis.ts';
import type { Scenario } from '../../../../src/engine/scenario/types.ts';
import {
  partitionAbilitiesText,
  quorumOverlapText,
  allowsSplitBrain,
} from '../../../../src/playground/what-if/quorums/tunable-text.ts';
import { loadTunableMessages } from '../../../../src/playground/what-if/quorums/text/load.ts';
import { loadWords } from '../../../../src/ui/text/load.ts';
import type { Language } from '../../../../src/ui/text/load.ts';
import { QUORUM_TOPOLOGIES, withQuorums } from '../../../engine/analysis/quorum-prediction-runs.ts';
import type { Setting } from '../../../engine/analysis/quorum-prediction-runs.ts';

const [[, five], [, threeOfFive], [, three], [, regions]] = QUORUM_TOPOLOGIES as [
  (typeof QUORUM_TOPOLOGIES)[number],
  (typeof QUORUM_TOPOLOGIES)[number],
  (typeof QUORUM_TOPOLOGIES)[number],
  (typeof QUORUM_TOPOLOGIES)[number],
];

async function panelText(topology: Scenario, setting: Partial<Setting>, language: Language = 'en') {
  const words = await loadWords(language);
  const text = await loadTunableMessages(language);
  const scenario = withQuorums(topology, {
    read: 'QUORUM',
    write: 'QUORUM',
    quorum: 'strict',
    ...setting,
  });
  const agreement = quorumAnalysisOf(scenario, 'main', 'wallet');
  return {
    agreement,
    sharing: quorumOverlapText(text, agreement),
    cuts: agreement.cuts.map((cut) =>
      partitionAbilitiesText(words, text, cut, agreement.replicas.length),
    ),
  };
}

describe('the sentence that says how many replicas the read and write quorums share', () => {
  const shares = async (topology: Scenario, setting: Partial<Setting>) =>
    (await panelText(topology, setting)).sharing.replace(/^.*: /, '');

  it('says “at least” only if the size of the overlap depends on which replicas are in the quorums', async () => {
    expect(await shares(five, {})).toBe('the quorums overlap in at least one.');
    expect(await shares(five, { write: 'ALL', read: 'ALL' })).toBe(
      'the quorums overlap in every replica.',
    );
    expect(await shares(five, { write: 5, read: 2 })).toBe('the quorums overlap in two.');
    expect(await shares(five, { write: 1, read: 'ALL' })).toBe('the quorums overlap in one.');
    expect(await shares(five, { write: 4, read: 4 })).toBe(
      'the quorums overlap in at least three.',
    );
  });

  it('distinguishes overlap within a region from overlap across regions', async () => {
    expect(await shares(regions, { write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM' })).toBe(
      'within a region the quorums overlap in at least one; across regions they may not overlap.',
    );
    expect(await shares(regions, { write: 'LOCAL_ONE', read: 'LOCAL_ONE' })).toBe(
      'the quorums may not overlap.',
    );
    expect(await shares(regions, { write: 'EACH_QUORUM', read: 'LOCAL_QUORUM' })).toMatch(
      /^the quorums overlap in at least one/,
    );
  });
});

describe('the quorum panel’s description of a partition', () => {
  it('says for each side whether it can write and read', async () => {
    expect((await panelText(five, { write: 1, read: 3 })).cuts[0]).toBe(
      'If South Mumbai is cut off: South (2 of 5) can write, but not read; North (3 of 5) can do both.',
    );
    expect((await panelText(five, { write: 'ALL', read: 1 })).cuts[0]).toBe(
      'If South Mumbai is cut off: South (2 of 5) and North (3 of 5) can read, but not write.',
    );
  });

  it('counts the fallback replicas of a sloppy quorum', async () => {
    const { cuts, sharing } = await panelText(threeOfFive, { quorum: 'sloppy' });
    expect(cuts.join(' ')).toMatch(/\((\d of 3), \d fallbacks?\)/);
    expect(sharing).toBe(
      'A write waits for 2 replicas, a read asks 2: in a sloppy quorum a fallback may take the write, so they may not overlap.',
    );
    expect((await panelText(threeOfFive, {})).cuts.join(' ')).not.toContain('fallback');
  });

  it('distinguishes hosts on the same side if only some of them can reach a region-local quorum', async () => {
    const { cuts } = await panelText(regions, { read: 'LOCAL_ONE', write: 'LOCAL_QUORUM' });
    // The partition isolates one host, which loses its LOCAL_QUORUM. The other hosts in its region keep theirs.
    expect(cuts[1]).toBe(
      'If the western suburbs are cut off: Andheri (1 of 5) can read, but not write; everybody else (4 of 5) can do both.',
    );
    const each = await panelText(regions, { read: 'LOCAL_ONE', write: 'EACH_QUORUM' });
    expect(each.sharing).toBe(
      'A write waits for 4 replicas, a majority in every region, a read asks 1 in its own region: the quorums may not overlap.',
    );
    const mixed = await panelText(
      {
        ...regions,
        cuts: [
          {
            id: 'half',
            fibres: ['coast-road', 'mahim-causeway'],
            groups: [{ name: 'half', hosts: ['worli'] }],
          },
        ],
      },
      { read: 'ONE', write: 'LOCAL_QUORUM' },
    );
    expect(mixed.cuts[0]).toBe(
      'If half is cut off: half (1 of 5) and Nariman Point can read, but not write; BKC, Andheri and Vashi can do both.',
    );
  });

  it('refers to a side as “everybody else” if it has no name and too many sites to list', async () => {
    const worli = [{ id: 'worli', fibres: ['coast-road', 'mahim-causeway'], groups: [] }];
    expect((await panelText({ ...five, cuts: worli }, {})).cuts[0]).toBe(
      'If Worli is cut off: Worli (1 of 5) can neither write nor read; everybody else (4 of 5) can do both.',
    );
    expect((await panelText(three, {})).cuts[0]).toBe(
      'If nariman-point-alone is cut off: Nariman Point (1 of 3) can neither write nor read; BKC and Vashi (2 of 3) can do both.',
    );
  });

  it('reports no partition if messages can be rerouted around the cut link', async () => {
    const oneCable = [{ id: 'harbour', fibres: ['harbour'], groups: [] }];
    expect((await panelText({ ...five, cuts: oneCable }, {})).cuts[0]).toBe(
      'If harbour is cut off: messages are rerouted, so there is no partition.',
    );
    expect(allowsSplitBrain((await panelText(five, { read: 1, write: 1 })).agreement)).toBe(true);
    expect(allowsSplitBrain((await panelText(five, { read: 3, write: 1 })).agreement)).toBe(false);
  });

  it('is translated into Hinglish and Hindi', async () => {
    expect((await panelText(five, {}, 'hi-Latn')).cuts[0]).toBe(
      'Agar South Mumbai kat jaye: South (5 mein se 2) na write kar sakta hai, na read; North (5 mein se 3) dono kar sakta hai.',
    );
    expect((await panelText(five, { read: 1, write: 1 }, 'hi')).cuts[0]).toBe(
      'अगर साउथ मुंबई कट जाए: साउथ (5 में से 2) और नॉर्थ (5 में से 3) write और read दोनों कर सकते हैं।',
    );
    expect((await panelText(five, {}, 'hi')).sharing).toBe(
      'Write 3 replica का इंतज़ार करता है, read 3 से पूछता है: कम से कम एक replica पर overlap पक्का है।',
    );
  });
});
