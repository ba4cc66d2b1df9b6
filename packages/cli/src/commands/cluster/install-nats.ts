/** `grevy nats install`: fetches the `nats-server` that a cluster needs. */
import { findServerProgram, PINNED_VERSION } from '@grevy/cluster/server-program';
import { configurationSources } from '@grevy/server/configuration';
import { fetchNats, natsSettings } from '../../nats/fetch-nats.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { deferStopSignals } from '../../terminal/stop-signals.js';

export async function installNats(
  options: OutputOptions & { readonly config?: readonly string[] },
): Promise<void> {
  const { server, mirror } = natsSettings(configurationSources(options.config, process.env));
  await deferStopSignals(async (stopped) => {
    const path = await fetchNats(mirror, options, stopped);
    const used = server ?? (await findServerProgram(undefined));
    const source = server === undefined ? 'on the PATH' : 'that grevy.nats.server names';
    const users =
      used === path
        ? 'Brokers and gateways find it there.'
        : `Brokers and gateways prefer the ${used} ${source}.`;
    printResult(options, `nats-server ${PINNED_VERSION} is installed as ${path}\n${users}`, {
      version: PINNED_VERSION,
      path,
      used,
    });
  });
}
