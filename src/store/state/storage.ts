/** The subset of Web Storage that the app uses. Calls may throw if storage is unavailable. */
export interface Storage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}
