/** The recordings of real databases in `public/recordings/`, as the build measured them. */
import measured from 'virtual:recordings';
import { DATABASE_MODELS } from '../../content/answers/database-models.ts';
import { DATABASES, DATABASE_IDS } from '../../content/answers/databases.ts';
import type { DatabaseModelId } from '../../content/answers/database-models.ts';
import type { DatabaseId } from '../../content/answers/databases.ts';
import type { Verdict, LanePair, Lanes, Mark } from '../../../engine/internal.ts';

export const SIDES = ['minority', 'majority'] as const;
export type Side = (typeof SIDES)[number];

export interface RecordedRun extends Readonly<Record<Mark, number>> {
  /** The majority's. Null if it never wrote again. */
  readonly outageMs: number | null;
}

/** The requests that show what went wrong, as `tools/histories/formats/offence.ts` finds them. */
interface Offence {
  readonly value: number;
  readonly steps: readonly {
    readonly act: 'confirmed' | 'unconfirmed' | 'shows' | 'lacks' | 'final';
    readonly side: Side | null;
    readonly atMs: number;
  }[];
}

export interface Recording extends RecordedRun {
  /** The name of its files, and its address. */
  readonly id: string;
  readonly database: DatabaseId;
  readonly setting: string;
  readonly leader: Side | 'none';
  readonly recordedOn: string;
  readonly server: string;
  readonly driver: string;
  readonly serverSettings: Readonly<Record<string, string>>;
  readonly driverSettings: Readonly<Record<string, string>>;
  /** Every run that was recorded. Only the history of the one at `shipped` is kept. */
  readonly runs: readonly (RecordedRun & { readonly isLinearizable: boolean })[];
  readonly shipped: number;
  readonly verdict: Verdict;
  readonly lanes: Lanes;
  readonly offence: Offence | null;
  /** Before the cut. */
  readonly medianMs: Readonly<Record<'reads' | 'writes', number>>;
}

export const RECORDINGS = measured as readonly Recording[];

export interface RecordedSetting {
  readonly database: DatabaseId;
  readonly setting: string;
}

const recordingsOf = ({ database, setting }: RecordedSetting): Recording[] =>
  RECORDINGS.filter(
    (recording) => recording.database === database && recording.setting === setting,
  );

/** In the order of `DATABASES`. */
export const RECORDED_SETTINGS: readonly RecordedSetting[] = DATABASE_IDS.flatMap((database) =>
  Object.keys(DATABASES[database].settings).map((setting) => ({ database, setting })),
).filter((one) => recordingsOf(one).length > 0);

/** Linearizable in every recording, with the leader on either side. */
export const ALWAYS_RIGHT = RECORDED_SETTINGS.filter((setting) =>
  recordingsOf(setting).every(({ runs }) => runs.every((run) => run.isLinearizable)),
);

export const UNRECORDED: readonly DatabaseId[] = DATABASE_IDS.filter((id) =>
  RECORDED_SETTINGS.every(({ database }) => database !== id),
);

/** A database without a leader has the same recording under either placement. */
export const recordingOf = (setting: RecordedSetting, leader: Side): Recording | undefined =>
  recordingsOf(setting).find((one) => one.leader === leader || one.leader === 'none');

/** An address may leave out the leader's side, or the setting too. It then means the first. */
export function recordingAt(place: string): Recording | undefined {
  const all = SIDES.flatMap((side) =>
    RECORDED_SETTINGS.flatMap((setting) => recordingOf(setting, side) ?? []),
  );
  return all.find(({ id }) => `${id}-`.toLowerCase().startsWith(`${place.toLowerCase()}-`));
}

export const sideOf = ({ lanes }: Recording, side: Side): LanePair =>
  lanes.pairs.find(({ name }) => name === side)!;

/** The worst of what went wrong. A read can be both stale and dirty, so the counts are never added up. */
export const worstMark = (run: RecordedRun): Mark | undefined =>
  (['lost', 'dirty', 'stale'] as const).find((mark) => run[mark] > 0);

export function modelOf({ database, setting }: RecordedSetting) {
  const models: Readonly<Record<string, DatabaseModelId | null>> = DATABASES[database].settings;
  const id = models[setting];
  return id ? DATABASE_MODELS[id] : null;
}

/** A setting's model is free of anomalies exactly if the documentation promises that. */
export const isPromisedLinearizable = (setting: RecordedSetting): boolean =>
  modelOf(setting)?.anomalies === 'none';
