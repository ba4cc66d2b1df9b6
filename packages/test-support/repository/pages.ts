// The pages that users read, and the examples in them. docs/contributing/manual.md describes the conventions.
import { filesBelow, readText } from './repository.js';

export const MANUAL_PAGES = ['concepts', 'guides', 'reference'].flatMap((folder) =>
  filesBelow(`docs/${folder}`, /\.md$/),
);
export const PACKAGE_READMES = ['packages/client/README.md', 'packages/testing/README.md'];
export const USER_PAGES = ['README.md', 'docs/README.md', ...MANUAL_PAGES, ...PACKAGE_READMES];
/** Its steps need a browser, so `e2e/manual/application.test.ts` follows it. */
export const APPLICATION_GUIDE = 'docs/guides/application.md';
/** Its steps need Java, Go and Python, so `e2e/clients/guide.test.ts` follows it. */
export const CLIENTS_GUIDE = 'docs/guides/java-go-python.md';
/** Its settings need certificates and secrets, so `e2e/manual/production.test.ts` checks them. */
export const PRODUCTION_GUIDE = 'docs/guides/production.md';

export type Example =
  | { readonly kind: 'file'; readonly name: string; readonly text: string }
  | { readonly kind: 'program'; readonly text: string; readonly output: string }
  | {
      readonly kind: 'command';
      readonly text: string;
      /** Undefined if the page does not show it. */
      readonly output: string | undefined;
      readonly exitCode: number;
    }
  | { readonly kind: 'background'; readonly commands: readonly string[] };

/** Blocks that only illustrate, and commands that need more than a server. The tests of their subjects read them. */
const NOT_RUN = [
  'csv',
  'feel',
  'sql',
  'nginx',
  'haproxy',
  'xml',
  'mermaid',
  'json',
  'yaml',
  'properties',
  'ini',
  'promql',
  'ts excerpt',
  'sh install',
  'sh in-clone',
  'sh needs-docker',
  'sh needs-camunda',
  'sh needs-cluster',
  'sh needs-exporter',
  'sh needs-incident',
  'sh needs-keycloak',
  'sh needs-mail-server',
  'sh needs-postgresql',
];
/** The comment in the first line of a block that is a file. */
export const FILE_NAME = /^(?:\/\/|#|<!--) ([\w./-]+\.\w+)(?:, continued| -->)?\n/;

/** @throws if a code block is of an unknown kind, so that none is skipped by accident */
export function examplesOf(page: string): readonly Example[] {
  return [...readText(page).matchAll(/^```(.*)\n([^]*?)^```$/gm)].flatMap(
    ([, language = '', text = '']): Example[] => {
      const name = FILE_NAME.exec(text)?.[1];
      if (name !== undefined) return [{ kind: 'file', name, text }];
      switch (language) {
        case 'ts':
          return [{ kind: 'program', text, output: commentedOutput(text) }];
        case 'sh':
          return commandsOf(text).map((line) => ({
            kind: 'command',
            text: line,
            output: undefined,
            exitCode: 0,
          }));
        case 'sh background':
          return [{ kind: 'background', commands: commandsOf(text) }];
        case 'console':
          return sessionOf(text, 0);
        case 'console fails':
          return sessionOf(text, 1);
        default:
          if (NOT_RUN.includes(language)) return [];
          throw new Error(`${page} has a '${language}' block, which no test runs`);
      }
    },
  );
}

/**
 * A shell block, for the test of its subject.
 * @param part a text that occurs in no other shell block of the page
 */
export function scriptWith(page: string, part: string): string {
  const [script, ...others] = [...readText(page).matchAll(/^```(.*)\n([^]*?)^```$/gm)].flatMap(
    ([, language = '', text = '']) => (/^sh\b/.test(language) && text.includes(part) ? [text] : []),
  );
  if (script === undefined || others.length > 0)
    throw new Error(`${page} does not have exactly one shell block with '${part}'`);
  return script;
}

/**
 * The arguments of each command in such a block, if it has only `grevy` commands without quotes.
 * @param values replace the arguments that are placeholders
 */
export function grevyArgumentsWith(
  page: string,
  part: string,
  values: Readonly<Record<string, string>> = {},
): readonly string[][] {
  return commandsOf(scriptWith(page, part)).map((command) => {
    const line = /^(?:npx )?grevy ([^'"]+)$/.exec(command)?.[1];
    if (line === undefined) throw new Error(`'${command}' is not a grevy command without quotes`);
    return line.split(' ').map((word) => values[word] ?? word);
  });
}

function commentedOutput(program: string): string {
  return [...program.matchAll(/console\.log\(.*\); \/\/ (.*)$/gm)].map(([, line]) => line).join('\n');
}

function commandsOf(script: string): readonly string[] {
  return script.trimEnd().split(/(?<!\\)\n/);
}

/** A command continues for as long as a single quote is open; the lines after it are its output. */
function sessionOf(session: string, exitCode: number): Example[] {
  const steps = session.split(/^\$ /m).slice(1);
  return steps.map((step) => {
    const [, text = '', output = ''] = /^((?:[^'\n]|'[^']*')*)\n([^]*)$/.exec(step) ?? [];
    return { kind: 'command', text, output: output.trimEnd(), exitCode };
  });
}
