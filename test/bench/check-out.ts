import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Extracts `commit` into a temporary folder, which uses today's packages. Null if the clone lacks that commit. */
export function checkOut(root: string, commit: string): string | null {
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-commit-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const archive = ['archive', '--output', join(folder, 'commit.tar'), '--end-of-options', commit];
  if (spawnSync('git', archive, { cwd: root }).status !== 0) return null;
  if (spawnSync('tar', ['-xf', 'commit.tar'], { cwd: folder }).status !== 0) return null;
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  return folder;
}

/** The sources of `commit` with today's tests, so that both are measured by the same code. */
export function checkOutWithTests(root: string, commit: string): string | null {
  const folder = checkOut(root, commit);
  if (folder) cpSync(join(root, 'test'), join(folder, 'test'), { recursive: true });
  return folder;
}
