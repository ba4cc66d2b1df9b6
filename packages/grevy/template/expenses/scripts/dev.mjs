// Runs the server and the application on this machine, and restarts the application when its code or a model changes.
// Passwords and data are in the folder .dev. Delete that folder to start afresh.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';

const PASSWORDS = '.dev/passwords.env';

if (!existsSync(PASSWORDS)) {
  mkdirSync('.dev', { recursive: true });
  writeFileSync('.dev/.gitignore', '*\n');
  const lines = ['ADMIN', 'APPLICATION', 'PEOPLE'].map(
    (name) => `${name}_PASSWORD=${randomBytes(9).toString('base64url')}\n`,
  );
  writeFileSync(PASSWORDS, lines.join(''), { mode: 0o600 });
}
process.loadEnvFile(PASSWORDS);
const { APPLICATION_PASSWORD, PEOPLE_PASSWORD } = process.env;

function run(command, variables = {}) {
  return spawn(command, {
    shell: true,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ...variables },
  });
}

const server = run('grevy start --host 127.0.0.1 --data .dev/data');
server.on('exit', (code) => (process.exitCode = code ?? 0));
server.stdout.pipe(process.stdout);
server.stdout.on('data', function startApplication(text) {
  if (!String(text).includes('is ready!')) return;
  server.stdout.off('data', startApplication);
  const application = run('tsx watch --clear-screen=false --include "models/**" src/main.ts', {
    CAMUNDA_BASIC_AUTH_USERNAME: 'application',
    CAMUNDA_BASIC_AUTH_PASSWORD: APPLICATION_PASSWORD,
  });
  application.stdout.pipe(process.stdout);
  console.log(
    `Sign in as ana, mia or oli with the password ${PEOPLE_PASSWORD}. The others are in ${PASSWORDS}.`,
  );
});

// Ctrl-C reaches the server and the application too. This script ends after them, so that their last lines are shown.
process.on('SIGINT', () => {});
