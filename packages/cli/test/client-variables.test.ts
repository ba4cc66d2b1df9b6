import { expect, it } from 'vitest';
import { clientVariables } from '../src/dev/client-variables.js';

it.each([true, false])(
  'keeps every Spring starter from using a cluster in the cloud (TLS: %s)',
  (hasGatewayTls) => {
    const server = {
      gatewayAddress: { host: '127.0.0.1', port: 1 },
      hasGatewayTls,
      restUrl: 'http://127.0.0.1:2',
    };
    const environment = { ZEEBE_CLIENT_CONNECTION_MODE: 'CLOUD', CAMUNDA_CLIENT_MODE: 'saas' };

    expect(clientVariables(server, environment)).toMatchObject({
      ZEEBE_CLIENT_CONNECTIONMODE: 'ADDRESS',
      ZEEBE_CLIENT_CONNECTION_MODE: 'ADDRESS',
      ZEEBE_CLIENT_SECURITY_PLAINTEXT: String(!hasGatewayTls),
      CAMUNDA_CLIENT_MODE: '',
    });
  },
);
