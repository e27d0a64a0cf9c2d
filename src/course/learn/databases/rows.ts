import { DATABASES } from '../../content/answers/databases.ts';
import type { DatabaseModelId } from '../../content/answers/database-models.ts';
import type { DatabaseId } from '../../content/answers/databases.ts';
import type { DatabaseMessages } from './text/settings/en.ts';

export interface SettingRow {
  readonly id: string;
  readonly name: string;
  readonly effect: string;
  readonly model: DatabaseModelId | null;
}

/**
 * Returns the database's settings with their names and descriptions. The default setting comes
 * first.
 */
export function settingRowsOf(text: DatabaseMessages, database: DatabaseId): SettingRow[] {
  const words: Record<string, Pick<SettingRow, 'name' | 'effect'>> = text.databases[database]
    .settings;
  return Object.entries<SettingRow['model']>(DATABASES[database].settings).map(([id, model]) => ({
    id,
    model,
    ...words[id]!,
  }));
}
