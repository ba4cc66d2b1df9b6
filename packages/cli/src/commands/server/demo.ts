/** `grevy demo`: runs a temporary server with an example that keeps creating instances, until Ctrl-C (ADR 250). */
import { once } from 'node:events';
import { GrevyClient, inProcess } from '@grevy/client';
import { DEMO_RESOURCES } from '../../demo/demo-resources.js';
import { DEMO_HOST, startDemoServer } from '../../demo/demo-server.js';
import { PROCESS_ID } from '../../demo/fulfillment-process.js';
import { LiveShop, ORDER_INTERVAL_MS } from '../../demo/live-shop.js';
import { PastOrders } from '../../demo/past-orders.js';
import { MAX_DEMO_ORDERS, MAX_STOP_MS } from '../../limits.js';
import { reportOf } from '../../terminal/failure.js';
import { forceExit } from '../../terminal/force-exit.js';
import { printFailure, printResult, type OutputOptions } from '../../terminal/output.js';
import { portArgument } from '../../terminal/port-argument.js';

interface DemoOptions extends OutputOptions {
  readonly cluster?: boolean;
  readonly port?: string;
  readonly restPort?: string;
}

interface Addresses {
  readonly address: string;
  readonly restAddress: string;
}

export async function demo(options: DemoOptions): Promise<void> {
  const port = portArgument('--port', options.port);
  const restPort = portArgument('--rest-port', options.restPort);
  const stopped = stopAtSignal();
  if (options.cluster === true) {
    const { clusterDemo } = await import('../../demo/cluster/cluster-demo.js');
    return clusterDemo({ port, restPort }, options, stopped);
  }
  if (options.json !== true) process.stdout.write('Starting a server and running a week of orders…\n');
  const server = await startDemoServer({ port, restPort });
  const addresses = {
    address: `${DEMO_HOST}:${server.gatewayAddress.port}`,
    restAddress: `http://${DEMO_HOST}:${server.restAddress?.port}`,
  };
  const client = new GrevyClient({ ...addresses, transport: inProcess(server), environment: {} });
  try {
    await new PastOrders(client).run(() => client.deployResource({ resources: DEMO_RESOURCES }), stopped);
    if (!stopped.aborted) await runShop(client, addresses, options, stopped);
  } finally {
    await client.close();
    await server.stop();
  }
}

async function runShop(
  client: GrevyClient,
  addresses: Addresses,
  options: OutputOptions,
  stopped: AbortSignal,
): Promise<void> {
  const ended = once(stopped, 'abort');
  const shop = new LiveShop(client, stopped, (error) => printFailure(options, reportOf(error)));
  shop.openWorkers();
  printResult(options, welcome(addresses), addresses);
  await shop.placeOrders();
  if (!stopped.aborted) {
    process.stderr.write(
      `The demo has placed its ${MAX_DEMO_ORDERS} orders. The server and the workers go on.\n`,
    );
  }
  await ended;
}

function welcome({ address, restAddress }: Addresses): string {
  const processPage = `${restAddress}/operate/processes?process=${PROCESS_ID}`;
  return `
The demo is running: ${processPage}

Things to try:
  1. Watch the orders move on that page, and switch on the heat map. A new one arrives every ${ORDER_INTERVAL_MS / 1000} seconds.
  2. Open an order with an incident, choose "Fix and retry", and give the postcode five digits.
     ${processPage}&q=state:incident
  3. Review an order in the task list, under any user name.
     ${restAddress}/tasklist

Clients connect to ${address}. Ctrl-C stops the demo and discards its data.`;
}

/**
 * Returns an AbortSignal that fires at a stop signal or when the terminal closes. Unlike in a server, a second signal does not
 * end the process at once, because the demo's temporary files would be left behind.
 */
function stopAtSignal(): AbortSignal {
  const stop = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK']) {
    process.on(name, () => {
      stop.abort();
      setTimeout(forceExit, MAX_STOP_MS).unref();
    });
  }
  return stop.signal;
}
