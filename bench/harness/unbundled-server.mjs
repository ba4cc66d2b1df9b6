// A server that loads the modules of the packages one by one, so that a module hook can change them.
import { forkServer } from './forked-server.mjs';

const MAIN = new URL('unbundled-server-main.mjs', import.meta.url);

export const BenchServer = {
  start: (settings, flags) => forkServer(MAIN, [JSON.stringify(settings)], flags),
};
