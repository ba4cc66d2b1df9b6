/** Builds the URL fragment that selects a file in the preview. */

export function toFile(path: string): string {
  return `#${encodeURIComponent(path).replaceAll('%2F', '/')}`;
}
