/** How each shell sets an environment variable. */
import { basename } from 'node:path';

export const SHELLS = ['sh', 'fish', 'csh', 'powershell', 'cmd'] as const;
export type Shell = (typeof SHELLS)[number];

const quoted = (value: string): string => `'${value.replaceAll("'", "'\\''")}'`;

export const ASSIGNMENTS: Readonly<Record<Shell, (name: string, value: string) => string>> = {
  sh: (name, value) => `export ${name}=${quoted(value)}`,
  // The lines for fish and csh end with a semicolon, because their `eval` joins the lines.
  fish: (name, value) => `set -gx ${name} '${value.replace(/['\\]/g, '\\$&')}';`,
  csh: (name, value) => `setenv ${name} ${quoted(value)};`,
  powershell: (name, value) => `$env:${name} = '${value.replaceAll("'", "''")}'`,
  cmd: (name, value) => `set "${name}=${value}"`,
};

const SHELL_OF_PROGRAM = new Map<string, Shell>([
  ['fish', 'fish'],
  ['csh', 'csh'],
  ['tcsh', 'csh'],
  ['pwsh', 'powershell'],
]);

/** Returns the syntax of the shell that `SHELL` names. Windows sets that variable only in shells such as Git Bash. */
export function usersShell(): Shell {
  const program = process.env['SHELL'];
  if (program === undefined && process.platform === 'win32') return 'powershell';
  return SHELL_OF_PROGRAM.get(basename(program ?? '')) ?? 'sh';
}
