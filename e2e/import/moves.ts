// What the tests of moves between servers share: the real command, and calls of the API that must succeed.
import { expect } from 'vitest';
import { type Finished, run } from '@grevy/test-support/processes/run-program';
import { send } from '@grevy/test-support/rest/rest-calls';

export interface Server {
  readonly restAddress: string;
  readonly user?: readonly [username: string, password: string];
}

export function environmentOf(server: Server | undefined): Record<string, string> {
  if (server?.user === undefined) return {};
  const [username, password] = server.user;
  return { CAMUNDA_BASIC_AUTH_USERNAME: username, CAMUNDA_BASIC_AUTH_PASSWORD: password };
}

export function grevy(server: Server | undefined, ...args: readonly string[]): Promise<Finished> {
  const env = environmentOf(server);
  return run('grevy', [...args, ...(server === undefined ? [] : ['--restAddress', server.restAddress])], {
    env,
  });
}

/** The output of a command that must succeed. */
export async function succeeded(server: Server | undefined, ...args: readonly string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await grevy(server, ...args);
  expect(exitCode, `grevy ${args.join(' ')}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

export function headersOf({ user }: Server): Record<string, string> {
  return user === undefined
    ? {}
    : { authorization: `Basic ${Buffer.from(user.join(':')).toString('base64')}` };
}

export async function call(server: Server, method: string, path: string, body?: unknown) {
  const reply = await send(server, method, path, { body, headers: headersOf(server) });
  expect(reply.status, `${method} ${path}: ${JSON.stringify(reply.body)}`).toBeLessThan(300);
  return reply.body;
}

export async function search(server: Server, kind: string, filter = {}) {
  return (await call(server, 'POST', `/${kind}/search`, { filter, page: { limit: 10_000 } })).items;
}
