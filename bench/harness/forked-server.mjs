// A server whose main module belongs to a benchmark. That module sends its port first, and then responds to each message.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { SERVER_FLAGS } from './settings.mjs';

export async function forkServer(module, args, flags) {
  const child = fork(module, args, { execArgv: [...SERVER_FLAGS, ...flags] });
  const exited = once(child, 'exit');
  const failed = ([code]) => Promise.reject(new Error(`The server has ended with code ${code}`));
  const nextMessage = async () => (await Promise.race([once(child, 'message'), exited.then(failed)]))[0];
  const request = (message) => {
    child.send(message);
    return nextMessage();
  };
  return {
    address: `127.0.0.1:${await nextMessage()}`,
    request,
    usage: () => request('usage'),
    async stop() {
      child.disconnect();
      await exited;
    },
  };
}
