/** Formats failed calls with the wording of the original zbctl (spec 02 §1.5). */
import type { GatewayError } from '@grevy/client';
import { certificateProblem, lacksEncryption } from '../terminal/connection-problem.js';
import { isGatewayError } from '../terminal/failure.js';

export function rpcErrorText(error: unknown): string {
  if (!isGatewayError(error)) return otherErrorText(error);
  return `rpc error: code = ${camelCase(error.code)} desc = ${describe(error)}`;
}

/** Formats an error that is not a gRPC status. The original zbctl reports a failure to obtain a token as a failed RPC. */
function otherErrorText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (error.name !== 'TokenError') return error.message;
  return `rpc error: code = Canceled desc = failed to apply token: failed to obtain access token: ${error.message}`;
}

/** Converts a status code such as `NOT_FOUND` to `NotFound`. */
function camelCase(code: string): string {
  // This is the only code that the original zbctl spells differently.
  if (code === 'CANCELLED') return 'Canceled';
  return code
    .split('_')
    .map((word) => word.charAt(0) + word.slice(1).toLowerCase())
    .join('');
}

/** Returns the description of an error. Connection failures are reworded as the original zbctl prints them. */
function describe({ code, description }: GatewayError): string {
  if (code === 'DEADLINE_EXCEEDED' && /^Deadline exceeded/i.test(description))
    return 'context deadline exceeded';
  if (code !== 'UNAVAILABLE') return description;
  const reason = dialingProblem(description);
  if (reason !== undefined) return connectionError(`transport: Error while dialing: dial tcp${reason}`);
  if (lacksEncryption(description)) {
    return connectionError(
      'transport: authentication handshake failed: tls: first record does not look like a TLS handshake',
    );
  }
  const certificate = certificateProblem(description);
  if (certificate !== undefined) {
    return connectionError(
      `transport: authentication handshake failed: tls: failed to verify certificate: ${certificate}`,
    );
  }
  return description;
}

/** Returns the reason why a connection could not be made, in the wording of the original zbctl. */
function dialingProblem(description: string): string | undefined {
  const refused = /ECONNREFUSED (\S+?)(\.?)(?= |$)/.exec(description)?.[1];
  if (refused !== undefined) return ` ${withPort(refused)}: connect: connection refused`;
  const [, host] = /^Name resolution failed for target dns:(.*):\d+$/.exec(description) ?? [];
  if (host !== undefined) return `: lookup ${host}: no such host`;
  const [, port] = /^Failed to parse DNS address dns:.*:(.*)$/.exec(description) ?? [];
  if (port !== undefined) return `: lookup tcp/${port}: unknown port`;
  const [, number] =
    /Port should be >= 0 and < 65536\. Received type number \((\d+)\)/.exec(description) ?? [];
  return number === undefined ? undefined : `: address ${number}: invalid port`;
}

/** Node.js omits the port from an address if it is 0, so this adds it back. */
function withPort(address: string): string {
  return /:\d+$/.test(address) ? address : `${address}:0`;
}

function connectionError(cause: string): string {
  return `connection error: desc = ${JSON.stringify(cause)}`;
}
