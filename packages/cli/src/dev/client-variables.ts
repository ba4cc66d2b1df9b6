/**
 * The environment variables that point each supported client library to a server, for `grevy dev` and `grevy env`. Every variable
 * is set, so that none can come from the shell or the application's `.env` file. Those might name a shared server, from which the
 * application would then take real jobs.
 */
import { formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { Server } from '@grevy/server';

interface ServerAddresses {
  readonly gatewayAddress: Server['gatewayAddress'];
  readonly hasGatewayTls: boolean;
  readonly restUrl: string;
}

/**
 * Returns the environment variables that point client libraries to the server.
 * @param environment the existing variables. If it has one of the names in another spelling, that variable is overridden too,
 * because Spring and Windows accept such spellings.
 */
export function clientVariables(server: ServerAddresses, environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const variables = addressVariables(server);
  const relaxed = (name: string) => name.toUpperCase().replace(/[_.-]/g, '');
  const values = new Map(Object.entries(variables).map(([name, value]) => [relaxed(name), value]));
  const names = Object.keys({ ...environment, ...variables }).filter((name) => values.has(relaxed(name)));
  return Object.fromEntries(names.map((name) => [name, values.get(relaxed(name))]));
}

function addressVariables({ gatewayAddress, hasGatewayTls, restUrl }: ServerAddresses): NodeJS.ProcessEnv {
  const address = formatEndpoint(gatewayAddress);
  const grpcUrl = `${hasGatewayTls ? 'https' : 'http'}://${address}`;
  return {
    // Several client libraries read these variables. `ZEEBE_GRPC_ADDRESS` uses the scheme grpc or grpcs, because @camunda8/sdk
    // accepts no other.
    ZEEBE_ADDRESS: address,
    ZEEBE_HOST: gatewayAddress.host,
    ZEEBE_PORT: String(gatewayAddress.port),
    ZEEBE_GRPC_ADDRESS: `${hasGatewayTls ? 'grpcs' : 'grpc'}://${address}`,
    ZEEBE_REST_ADDRESS: restUrl,
    ZEEBE_INSECURE_CONNECTION: String(!hasGatewayTls),
    CAMUNDA_GRPC_ADDRESS: grpcUrl,
    CAMUNDA_REST_ADDRESS: restUrl,
    // The variables of zeebe-node.
    ZEEBE_GATEWAY_ADDRESS: address,
    ZEEBE_SECURE_CONNECTION: String(hasGatewayTls),
    // The variables of @camunda8/sdk.
    CAMUNDA_SECURE_CONNECTION: String(hasGatewayTls),
    CAMUNDA_OPERATE_BASE_URL: restUrl,
    CAMUNDA_TASKLIST_BASE_URL: restUrl,
    // The variables of c8ctl.
    CAMUNDA_BASE_URL: `${restUrl}/v2`,
    // The variables of the three generations of the Spring starter.
    CAMUNDA_CLIENT_GRPCADDRESS: grpcUrl,
    CAMUNDA_CLIENT_RESTADDRESS: restUrl,
    CAMUNDA_CLIENT_ZEEBE_GRPCADDRESS: grpcUrl,
    CAMUNDA_CLIENT_ZEEBE_RESTADDRESS: restUrl,
    ZEEBE_CLIENT_BROKER_GATEWAYADDRESS: address,
    ZEEBE_CLIENT_BROKER_GRPCADDRESS: grpcUrl,
    ZEEBE_CLIENT_BROKER_RESTADDRESS: restUrl,
    // The Spring Boot starters of Camunda 8.5 ignore the addresses if their settings have a cluster ID, unless this mode is set.
    ZEEBE_CLIENT_CONNECTIONMODE: 'ADDRESS',
    ZEEBE_CLIENT_SECURITY_PLAINTEXT: String(!hasGatewayTls),
    // Without a client mode, newer 8.8 versions of Camunda's Spring Boot starter take it from `ZEEBE_CLIENT_CONNECTIONMODE`, and
    // then fail to start. An empty client mode is the only value that works with all starter versions.
    CAMUNDA_CLIENT_MODE: '',
  };
}
