/** Keeps a command from acting on a different server than the one that its flags specify. */
import { GrevyClient, type TopologyResponse } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { type RestFlags, restTransportOf } from '../rest/rest-address.js';
import { failureOfResponse, failureWithoutResponse } from '../rest/rest-client.js';
import { isGatewayError, UsageFailure } from './failure.js';

export type Protocol = 'gRPC' | 'REST';

interface AddressFlags extends RestFlags {
  readonly address: string | undefined;
  readonly host: string | undefined;
  readonly port: string | undefined;
}

type Identity = Pick<TopologyResponse, 'brokers' | 'clusterId' | 'installationId'>;

const UNCHANGED = 'Nothing was changed.';

/**
 * Guards against changing the wrong server. The flags may give only the REST address although the command uses gRPC, or the
 * reverse. In that case, this checks that both addresses lead to the same server.
 * @throws UsageFailure unless the two topologies match
 */
export async function checkSameServer(
  flags: AddressFlags,
  client: GrevyClient,
  used: Protocol,
): Promise<void> {
  const { settings } = client;
  const isNamed = {
    gRPC: Boolean(flags.address || flags.host || flags.port),
    REST: Boolean(flags.restAddress),
  };
  if (used === 'gRPC' || !isNamed.REST) await checkNotOverridden(flags, settings.address);
  const named = used === 'gRPC' ? 'REST' : 'gRPC';
  if (isNamed[used] || !isNamed[named] || (used === 'REST' && hasDefaultPorts(settings.address))) return;

  const identityAt: Record<Protocol, () => Promise<Identity>> = {
    gRPC: () => client.topology(),
    REST: () => restIdentity(flags, client),
  };
  const ofUsed = await identityAt[used]();
  const doubt = await identityAt[named]().then(
    (ofNamed) => (isSame(ofUsed, ofNamed) ? undefined : 'They do not respond as the same server.'),
    (error: unknown) => {
      if (error instanceof UsageFailure) throw error;
      return `The named address could not be asked whether both are the same server: ${messageOf(error).split('\n')[0]}`;
    },
  );
  if (doubt === undefined) return;
  const place = {
    gRPC: `the gRPC gateway at ${settings.address}`,
    REST: `the REST API at ${flags.restAddress || settings.restAddress}`,
  };
  throw new UsageFailure(
    `${UNCHANGED} The command line names ${place[named]}, but this command would use ${place[used]}. ${doubt}\n` +
      `Add ${used === 'gRPC' ? '--address' : '--rest-address'} with the ${used} address of the server that you mean.`,
  );
}

/**
 * Throws if `ZEEBE_HOST` or `ZEEBE_PORT` leads to another server than `--address`. As in zbctl, these variables take precedence
 * over that flag.
 */
async function checkNotOverridden({ address, host, port }: AddressFlags, resolved: string): Promise<void> {
  if (!address || host || port || !(process.env['ZEEBE_HOST'] || process.env['ZEEBE_PORT'])) return;
  const ofFlag = new GrevyClient({ address, environment: {} });
  await ofFlag.close();
  const [named, used] = [ofFlag.settings.address, resolved].map((each) =>
    each.replace(/^localhost:/, '127.0.0.1:'),
  );
  if (named === used) return;
  throw new UsageFailure(
    `${UNCHANGED} --address names ${address}, but ZEEBE_HOST or ZEEBE_PORT leads to ${resolved}.\n` +
      'Unset these variables, or use --host and --port.',
  );
}

/**
 * Returns whether the gateway is on its default port and no variable sets the REST address, which is then derived from the
 * gateway's host.
 */
function hasDefaultPorts(address: string): boolean {
  const { ZEEBE_REST_ADDRESS, CAMUNDA_REST_ADDRESS } = process.env;
  return !ZEEBE_REST_ADDRESS && !CAMUNDA_REST_ADDRESS && address.endsWith(':26500');
}

/** Whether the REST address evidently belongs to the Grevy server that the client reaches. @throws if either does not respond */
export async function hasRestApi(flags: RestFlags, client: GrevyClient, timeoutMs: number): Promise<boolean> {
  const gateway = await client.topology({ timeoutMs });
  return Boolean(gateway.installationId) && isSame(gateway, await restIdentity(flags, client, timeoutMs));
}

async function restIdentity(
  flags: RestFlags,
  { settings }: GrevyClient,
  timeoutMs?: number,
): Promise<Identity> {
  const transport = restTransportOf(flags, settings);
  const { status, body, error, installationId } = await transport
    .send({ method: 'GET', path: '/topology', ...(timeoutMs !== undefined && { timeoutMs }) })
    .catch((cause: unknown) => {
      throw isGatewayError(cause) ? failureWithoutResponse(transport.root, cause) : cause;
    });
  const topology = tryParseJson(new TextDecoder().decode(body)) as Partial<Identity> | null | undefined;
  if (error !== undefined || topology?.brokers === undefined)
    throw failureOfResponse(transport.root, status, topology);
  return { ...topology, brokers: topology.brokers, installationId };
}

/**
 * Returns whether two topologies describe the same server. It tolerates missing brokers, because a gateway lists only
 * those that it reaches.
 */
function isSame(one: Identity, other: Identity): boolean {
  const matches = one.brokers.flatMap(({ nodeId, host, port }) =>
    other.brokers.flatMap((each) => (each.nodeId === nodeId ? each.host === host && each.port === port : [])),
  );
  return (
    one.installationId === other.installationId &&
    (!one.clusterId || !other.clusterId || one.clusterId === other.clusterId) &&
    matches.length > 0 &&
    matches.every(Boolean)
  );
}
