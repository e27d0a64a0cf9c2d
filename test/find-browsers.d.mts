/** Flags every start of Chromium needs in containers without a GPU. */
export declare const CHROMIUM_ARGUMENTS: string[];
/** Path of a Chromium, or null. */
export declare function findChromium(): string | null;
/** As `findChromium`, but installs one where that is possible without asking. */
export declare function findOrInstallChromium(say: (line: string) => void): string | null;
/** Path of a Firefox, or null. */
export declare function findFirefox(): string | null;
/** As `findFirefox`, but installs one where that is possible without asking. */
export declare function findOrInstallFirefox(say: (line: string) => void): string | null;
/** Programs that WebKit needs to be driven here, as paths. */
export interface WebKit {
  readonly driver: string;
  readonly screen: string;
  readonly browser: string;
}
/** WebKit as Debian's packages have it, or null. */
export declare function findWebKit(): WebKit | null;
/** As `findWebKit`, but installs it where that is possible without asking. */
export declare function findOrInstallWebKit(say: (line: string) => void): WebKit | null;
