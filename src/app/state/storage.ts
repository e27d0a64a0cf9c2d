/** The subset of Web Storage that the app uses. Calls may throw if storage is unavailable. */
export interface Storage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/** Storage whose keys can be listed and removed. */
export interface ListableStorage extends Storage {
  readonly length: number;
  key(index: number): string | null;
  removeItem(key: string): void;
}
