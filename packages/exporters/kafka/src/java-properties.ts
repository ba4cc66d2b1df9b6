/** Reads text in the format of Java's properties files. */

const ESCAPES: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

/** Matches one property with its name and value. The name ends at the first `=`, `:` or blank that is not escaped. */
const PROPERTY = /^((?:\\.|[^\\\s=:])*)\s*[=:]?\s*(.*)$/s;

/** The lines without comments and indentation. A line that ends with a backslash is joined with the next. */
export function logicalLines(text: string): readonly string[] {
  const lines: string[] = [];
  let beginning = '';
  for (const line of text.split(/\r\n|[\r\n]/).map((each) => each.trimStart())) {
    if (beginning === '' && /^([#!]|$)/.test(line)) continue;
    if (line.replaceAll('\\\\', '').endsWith('\\')) {
      beginning += line.slice(0, -1);
    } else {
      lines.push(beginning + line);
      beginning = '';
    }
  }
  return beginning === '' ? lines : [...lines, beginning];
}

export function propertyOf(line: string): readonly [name: string, value: string] {
  const [, name = '', value = ''] = PROPERTY.exec(line) ?? [];
  return [unescaped(name), unescaped(value).trim()];
}

export function unescaped(text: string): string {
  return text.replaceAll(/\\(u[\da-fA-F]{4}|.)/gs, (_, escape: string) =>
    escape.length > 1
      ? String.fromCharCode(Number.parseInt(escape.slice(1), 16))
      : (ESCAPES[escape] ?? escape),
  );
}
