// A foreign program that serves a port on loopback, such as a proxy.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { vi } from 'vitest';

/** Resolves when the port takes connections. @returns the function that stops the program */
export async function startListener(
  command: string,
  args: readonly string[],
  port: number,
  env: NodeJS.ProcessEnv = process.env,
): Promise<() => Promise<void>> {
  const program = spawn(command, args, { env, stdio: ['ignore', 'inherit', 'inherit'] });
  const ended = once(program, 'close');
  const stop = async (): Promise<void> => {
    program.kill();
    await ended;
  };
  const connectOnce = async (): Promise<void> => {
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
    socket.destroy();
  };
  await vi.waitFor(connectOnce, { timeout: 30_000 }).catch(async (error: unknown) => {
    await stop();
    throw error;
  });
  return stop;
}
