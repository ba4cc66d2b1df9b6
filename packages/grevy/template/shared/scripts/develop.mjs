// Runs the server and the application on this machine, and restarts the application when its code or a model changes.
// The data is in the folder .dev. Delete that folder to start afresh.
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { watchJobs } from './watch-jobs.mjs';
import { watchModels } from './watch-models.mjs';

mkdirSync('.dev', { recursive: true });
writeFileSync('.dev/.gitignore', '*\n');

/**
 * Resolves when the server is ready.
 * @param variables added to the environment of the application
 * @param administrator `username:password` of a user who can read all jobs, if the server asks for one
 */
export async function develop(variables = {}, administrator = undefined) {
  // Ctrl-C reaches the server and the application too. This script ends after them, so that their last lines are shown.
  process.on('SIGINT', () => {});
  const server = spawn('grevy start --host 127.0.0.1 --data .dev/data', {
    shell: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  server.on('exit', (code) => (process.exitCode = code ?? 0));
  let address;
  await new Promise((resolve) =>
    createInterface({ input: server.stdout }).on('line', (line) => {
      console.log(line);
      address ??= /Monitor: (\S+)\/operate/.exec(line)?.[1];
      if (line.includes('is ready!')) resolve();
    }),
  );
  // By itself, tsx watches only the files that it has loaded, which may not include the one that fixes an error.
  spawn('tsx watch --clear-screen=false --include "src/**" --include "models/**" src/main.ts', {
    shell: true,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, NODE_ENV: 'development', ...variables },
  });
  void watchModels();
  if (address !== undefined) void watchJobs(address, administrator);
}
