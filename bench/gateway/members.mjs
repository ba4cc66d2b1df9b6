// The CPU time of adding and removing a member, and of reading the settings, with USERS users and with a tenth of them.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cpuMsOf } from '../harness/process-usage.mjs';
import { print } from '../harness/result.mjs';
import { startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { comparedBundles } from '../side-by-side/released.mjs';

const USERS = sizeOf('USERS', 5_000);
const CHANGES = sizeOf('CHANGES', 200);
const ROUNDS = sizeOf('ROUNDS', 3);
const PASSWORD = 'a-password';
const headers = { authorization: `Basic ${Buffer.from(`u0:${PASSWORD}`).toString('base64')}` };

/** Each user is a member of one of twenty groups. */
function settingsWith(count) {
  const names = Array.from({ length: count }, (_, index) => `u${index}`);
  const groups = Array.from({ length: 20 }, (_, group) => ({
    groupId: `g${group}`,
    users: names.filter((_name, index) => index % 20 === group),
  }));
  const initialization = {
    users: names.map((username) => ({ username, password: PASSWORD })),
    groups: [...groups, { groupId: 'changing' }],
    defaultRoles: { admin: { users: ['u0'] } },
  };
  const file = join(temporaryDirectory(), 'settings.yaml');
  writeFileSync(
    file,
    JSON.stringify({ 'camunda.security': { 'authentication.method': 'basic', initialization } }),
  );
  return file;
}

function msToRead(main, file) {
  const used = () => cpuMsOf(process.pid, { withEndedChildren: true });
  const before = used();
  execFileSync(process.execPath, [main, 'config', '--config', file], { stdio: 'ignore' });
  return used() - before;
}

async function msPerChange(server) {
  const before = server.cpuMs;
  for (let change = 0; change < CHANGES; change++) {
    const method = change % 2 === 0 ? 'PUT' : 'DELETE';
    const response = await fetch(`http://${server.restAddress}/v2/groups/changing/users/u1`, {
      method,
      headers,
    });
    if (!response.ok) throw new Error(await response.text());
  }
  return (server.cpuMs - before) / CHANGES;
}

async function measure(main, count) {
  const file = settingsWith(count);
  const readMs = msToRead(main, file);
  const server = await startServer({
    main,
    args: ['start', '--data', temporaryDirectory(), '--config', file],
    flags: ['--import', new URL('cheap-hashes.mjs', import.meta.url).href],
  });
  await msPerChange(server);
  await server.whenQuiet();
  const rounds = [];
  while (rounds.length < ROUNDS) rounds.push(await msPerChange(server));
  await server.stop();
  const figures = { users: count, changeMs: round(median(rounds)), readMs };
  console.error(JSON.stringify(figures));
  return figures;
}

const result = {};
for (const [name, bundle] of comparedBundles()) {
  const main = join(bundle, 'main.js');
  const [few, many] = [await measure(main, Math.ceil(USERS / 10)), await measure(main, USERS)];
  const ratioOf = (figure) => round(many[figure] / few[figure]);
  result[name] = { few, many, changeRatio: ratioOf('changeMs'), readRatio: ratioOf('readMs') };
}
print(result);
