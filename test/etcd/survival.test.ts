/** Kills each machine and each site of a real etcd, and compares where writing goes on with the table. */
import { expect, test, vi } from 'vitest';
import { etcdConfigLines } from '../../src/tools/reports/decision/settings.ts';
import { fileOf, planOf, tablesOf } from '../tools/model/decision/measured.ts';
import { findOrInstallEtcd } from '../find-browsers.mjs';
import { put, startCluster } from './cluster.ts';

/** Time for about ten elections. */
const PATIENCE = { timeout: 20_000, interval: 100 };

const siteOf = (member: string): string => member.split('-')[0]!;

test.each(['1+1+1', '2+2+1', '3+2'])(
  'etcd as %s goes on writing exactly where the table says @prove',
  { timeout: 900_000 },
  async (layout) => {
    const etcd = findOrInstallEtcd(console.log);
    if (!etcd) throw new Error('No etcd found. Install it, or set ETCD_PATH.');
    const sites = layout.split('+').map((size, i) => [`dc${i}`, [Number(size), 3]] as const);
    const plan = planOf(fileOf(Object.fromEntries(sites), 1));
    const outcomes = tablesOf(plan)[0]!
      .flatMap((row) => row.outcomes)
      .filter(({ failure }) => failure.kind === 'crashed' || failure.kind === 'lost');
    const flags = etcdConfigLines(plan.decision).filter((line) => line.startsWith('--'));
    const { names, clientUrls, kill, start, leader } = await startCluster(
      etcd,
      flags.join(' ').split(' '),
    );
    expect(outcomes).toHaveLength(names.length + sites.length);

    for (const { failure, writingSites } of outcomes) {
      await leader();
      const target = failure.machine ?? failure.sites[0]!;
      const dead = [...names.keys()].filter((i) => [names[i], siteOf(names[i]!)].includes(target));
      const live = [...names.keys()].filter((i) => !dead.includes(i));
      await Promise.all(dead.map(kill));
      const answers = sites
        .filter(([site]) => site !== target)
        .map(([site]) => {
          const asked = live.find((i) => siteOf(names[i]!) === site) ?? live[0]!;
          return vi
            .waitFor(() => put(clientUrls[asked]!), PATIENCE)
            .then(
              () => [site],
              () => [],
            );
        });
      const writing = (await Promise.all(answers)).flat();
      console.log(`${layout} without ${target}: etcd writes in ${writing.join(', ') || 'no site'}`);
      expect(writing, target).toEqual(writingSites.toSorted());
      dead.forEach((i) => start(i));
    }
  },
);
