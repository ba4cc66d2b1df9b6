/** Coverage in the format of lcov, which editors and CI services show: elements as lines, conditions as branches. */
import type { CoveredFile } from './covered-file.js';

export function lcovOf(files: readonly CoveredFile[]): string {
  return files.map(fileText).join('');
}

function fileText({ name, parts }: CoveredFile): string {
  const lines = new Map<number, number>();
  for (const { kind, line, passes } of parts) {
    // A line counts as covered if any part on it was passed, as with the statements of source code.
    if (kind !== 'condition') lines.set(line, Math.max(lines.get(line) ?? 0, passes));
  }
  const conditions = parts.filter(({ kind }) => kind === 'condition');
  const ids = [...new Set(conditions.map(({ id }) => id))];
  return [
    'TN:',
    // Line breaks in the file name are replaced, because lcov would read them as the start of another field.
    `SF:${name.replaceAll(/[\r\n]/g, ' ')}`,
    ...[...lines].map(([line, count]) => `DA:${line},${count}`),
    `LF:${lines.size}`,
    `LH:${[...lines.values()].filter((count) => count > 0).length}`,
    ...conditions.map(({ id, line, outcome, passes }) => {
      return `BRDA:${line},${ids.indexOf(id)},${outcome === true ? 0 : 1},${passes}`;
    }),
    `BRF:${conditions.length}`,
    `BRH:${conditions.filter(({ passes }) => passes > 0).length}`,
    'end_of_record\n',
  ].join('\n');
}
