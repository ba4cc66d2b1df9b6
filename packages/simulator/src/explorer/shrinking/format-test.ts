/** Writes a failing scenario as the source of a test for `packages/simulator/test/findings/`. */
import type { Scenario } from '../scenario.js';

const LINE_WIDTH = 110;
const INDENT = '  ';

export function formatTest(scenario: Scenario, title: string): string {
  return [
    `/** A finding of the explorer. */`,
    `import { expect, test } from 'vitest';`,
    `import { runScenario } from '../../src/explorer/exploration.js';`,
    ``,
    `test(${formatString(title)}, async () => {`,
    `  const run = runScenario(${formatValue(scenario, INDENT)});`,
    ``,
    `  await expect(run).resolves.toBeUndefined();`,
    `});`,
  ].join('\n');
}

function formatValue(value: unknown, indent: string): string {
  if (typeof value === 'string') return formatString(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const inner = indent + INDENT;
  const isList = Array.isArray(value);
  const items = Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .map(([name, item]) => (isList ? '' : `${formatName(name)}: `) + formatValue(item, inner));
  const [open, close] = isList ? (['[', ']'] as const) : (['{', '}'] as const);
  const space = isList || items.length === 0 ? '' : ' ';
  const line = `${open}${space}${items.join(', ')}${space}${close}`;
  if (!line.includes('\n') && inner.length + line.length < LINE_WIDTH) return line;
  return [open, ...items.map((item) => `${inner}${item},`), indent + close].join('\n');
}

/** Formats a property name. `__proto__` needs brackets, because in an object literal it would otherwise set the prototype. */
function formatName(name: string): string {
  if (name === '__proto__') return `['${name}']`;
  return /^[a-z_]\w*$/i.test(name) ? name : formatString(name);
}

/** Formats a string literal. A multi-line text, such as a model, becomes a template literal that keeps its line breaks. */
function formatString(text: string): string {
  const escaped = (line: string) => JSON.stringify(line).slice(1, -1).replaceAll('\\"', '"');
  if (!text.includes('\n')) return `'${escaped(text).replaceAll("'", "\\'")}'`;
  const lines = text.split('\n').map((line) => escaped(line).replaceAll(/`|\$(?=\{)/g, '\\$&'));
  return `\`${lines.join('\n')}\``;
}
