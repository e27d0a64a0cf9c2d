/** Delay before revoking the URL: some browsers read it only after the click or the save dialog. */
const REVOKE_DELAY_MS = 60_000;

/** Makes the browser download `content` as a file called `name`. */
export function saveFile(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_DELAY_MS);
}
