// Runs the programs that a release needs, and ends the release when one fails.
import { spawnSync } from 'node:child_process';
import { ROOT } from '../workspace.mjs';

/** Its message tells the maintainer what to do, so no stack is printed. */
export class ReleaseFailure extends Error {}

/** Shows the command and its output. @param env further variables */
export function run(program, args, { cwd, env } = {}) {
  console.log(`\n== ${program} ${args.join(' ')}`);
  spawnChecked(program, args, { cwd, env, stdout: 'inherit' });
}

export const outputOf = (program, args) => spawnChecked(program, args, { stdout: 'pipe' }).trimEnd();

function spawnChecked(program, args, { cwd = ROOT, env, stdout }) {
  // These variables of `npm run` would direct npm to the clone, wherever it is started.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^npm_(package_|lifecycle_|config_local_prefix$)/.test(name),
  );
  const result = spawnSync(program, args, {
    cwd,
    env: { ...Object.fromEntries(inherited), ...env },
    stdio: ['ignore', stdout, 'inherit'],
    encoding: 'utf8',
  });
  if (result.error?.code === 'ENOENT') throw new ReleaseFailure(`${program} is not installed.`);
  if (result.status !== 0) throw new ReleaseFailure(`"${program} ${args.join(' ')}" has failed.`);
  return result.stdout;
}
