/** The `nats-server` for tests: `GREVY_NATS_SERVER`, or the one on the PATH. */
import { findServerProgram } from '../../cluster/src/nats/server-program.js';

async function find(): Promise<string | undefined> {
  try {
    return await findServerProgram(process.env['GREVY_NATS_SERVER']);
  } catch (error) {
    console.warn(`Tests with NATS are left out. ${error instanceof Error ? error.message : String(error)}`);
    return undefined;
  }
}

export const NATS_SERVER = await find();
