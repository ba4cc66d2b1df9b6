/** Puts a report into its HTML page, which has the diagrams and needs no network (scripts/build/bundle-report-pages.mjs). */
import { readFile } from 'node:fs/promises';

const DATA = '<script type="application/json" id="report">';

export async function reportPage(name: 'coverage' | 'shadow-run', report: unknown): Promise<string> {
  const page = await readFile(new URL(`./${name}.html`, import.meta.url), 'utf8');
  // Escape `<`, so that text from a model cannot close the script element that contains the data.
  const data = JSON.stringify(report).replaceAll('<', '\\u003c');
  return page.replace(DATA, () => DATA + data);
}
