/** What a run of test/run.mjs does. */
export interface Part {
  readonly checks?: boolean;
  readonly build?: boolean;
  /** `skip` seeds are left out after the commit's first. */
  readonly swarm?: { readonly skip: number; readonly runs: number };
  /** Without `paths`, every file; without `titles`, a regular expression, every test. */
  readonly vitest?: { readonly paths?: readonly string[]; readonly titles?: string };
  readonly coverage?: boolean;
  readonly browsers?: { readonly paths?: readonly string[]; readonly shard?: string };
}
export declare const PARTS: Readonly<Record<string, Part>>;
export declare const REMAINING: Part;
export declare function everything(prove: boolean): Part;
export declare function filesOf(paths: readonly string[], files: readonly string[]): string[];
export declare function summaryOf(part: Part): string;
