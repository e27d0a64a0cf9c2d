/**
 * The measurements of the real databases' recordings. The Vite plugin in `build/recordings.ts`
 * generates this module.
 */
declare module 'virtual:recordings' {
  const recordings: readonly unknown[];
  export default recordings;
}
