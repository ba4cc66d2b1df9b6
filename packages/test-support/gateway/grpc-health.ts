// Asks the standard health service of gRPC, as a probe of Kubernetes does.
import { once } from 'node:events';
import { connect } from 'node:http2';

const SERVING = 1;

/** Each call opens a connection of its own. */
export async function isServingOverGrpc(address: string): Promise<boolean> {
  const session = connect(`http://${address}`);
  const headers = { ':method': 'POST', ':path': '/grpc.health.v1.Health/Check' };
  const call = session.request({ ...headers, 'content-type': 'application/grpc' }).end(Buffer.alloc(5));
  const [message] = await once(call, 'data');
  session.close();
  return message.at(-1) === SERVING;
}
