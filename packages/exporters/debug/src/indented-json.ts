/** Indents JSON text without parsing it, because parsing would round 64-bit numbers. */
export function indentedJson(json: string): string {
  let depth = 0;
  return json.replaceAll(TOKEN, (token) => {
    switch (token) {
      case '{':
      case '[':
        depth += 1;
        return `${token}${newLine(depth)}`;
      case '}':
      case ']':
        depth -= 1;
        return `${newLine(depth)}${token}`;
      case ',':
        return `,${newLine(depth)}`;
      case ':':
        return ': ';
      default:
        return token;
    }
  });
}

/** Matches the JSON tokens that matter for indentation. Strings and empty containers match whole, so they stay unchanged. */
const TOKEN = /"(?:[^"\\]|\\.)*"|\{\}|\[\]|[{}[\],:]/g;

function newLine(depth: number): string {
  return `\n${'  '.repeat(depth)}`;
}
