/** Defines the errors that commands throw, and maps any error to its message and exit code. */
import { credentialsAdvice } from './credentials-advice.js';
import { SearchError } from '@grevy/api/search';
import type { GatewayError } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { inPlainWords } from '@grevy/api/plain-words';
import { type ErrorKind, errorReasonOf } from '@grevy/protocol/error-reason';
import { certificateProblem, lacksEncryption } from './connection-problem.js';
import { formatText } from './format-text.js';
import { outageBehind, signInOutageAdvice } from './outage.js';

export const ExitCode = { OK: 0, FAILURE: 1, USAGE: 2 } as const;
export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

/** A command has failed. The message says what went wrong and what the user can do. */
export class CommandFailure extends Error {
  override readonly name: string = 'CommandFailure';
  readonly exitCode: ExitCode = ExitCode.FAILURE;
  /** The error code with which the server rejected the request, such as `NOT_FOUND`. */
  readonly code?: string;
}

/** The command was called in a way that cannot work. */
export class UsageFailure extends CommandFailure {
  override readonly name = 'UsageFailure';
  override readonly exitCode = ExitCode.USAGE;
}

export interface FailureReport {
  readonly message: string;
  readonly exitCode: ExitCode;
  /** Name of the gRPC status or of the error of `/v2`, if the server refused. */
  readonly code?: string;
}

/** Builds the report that a user gets for an error. */
export function reportOf(error: unknown): FailureReport {
  if (error instanceof CommandFailure) {
    const { message, exitCode, code } = error;
    return { message, exitCode, ...(code === undefined ? {} : { code }) };
  }
  if (error instanceof SearchError) return { message: error.message, exitCode: ExitCode.USAGE };
  if (isGatewayError(error)) {
    return { message: gatewayText(error), exitCode: ExitCode.FAILURE, code: error.code };
  }
  return { message: messageOf(error), exitCode: ExitCode.FAILURE };
}

/** Recognizes a `GatewayError` by its name, so that commands without a gateway need not load the client's class. */
export function isGatewayError(error: unknown): error is GatewayError {
  return error instanceof Error && error.name === 'GatewayError';
}

export const LOST_RESPONSE_ADVICE =
  'If the command changes something, that may have happened all the same. Check before you repeat it.';

/** Builds the failure for a response that `isProxyFailure` has recognized. */
export function proxyFailure(address: string, status: number): CommandFailure {
  return new CommandFailure(
    `The proxy at ${address} got no response from Grevy (status ${status}).\n${LOST_RESPONSE_ADVICE}`,
  );
}

const LOST_START_ADVICE =
  'The instance may have been started all the same. Check with "grevy instances" before you repeat the command, ' +
  'unless it had an --idempotency-key.';

/** Matches the gRPC calls that may take effect twice if they are repeated. */
const UNREPEATABLE_CALL =
  /^(CreateProcessInstance|ModifyProcessInstance|PublishMessage|BroadcastSignal|EvaluateConditional)/;

/**
 * The reasons with which a gateway responds UNAVAILABLE before it has written anything. A broken connection and a proxy have the
 * same code, but no reason.
 */
const TURNED_AWAY: readonly (ErrorKind | undefined)[] = [
  'PARTITION_NOT_FOUND',
  'NO_TOPOLOGY',
  'NO_TOPOLOGY_FOR_MESSAGE',
  'SHUTTING_DOWN',
  'ON_HOLD',
];

/** Returns whether the command may have been applied. */
function isOutcomeUnknown({ code, description, isUnsent }: GatewayError): boolean {
  if (code === 'UNAVAILABLE') return !isUnsent && !TURNED_AWAY.includes(errorReasonOf(description)?.kind);
  return !isUnsent && (code === 'DEADLINE_EXCEEDED' || code === 'ABORTED');
}

function gatewayText(error: GatewayError): string {
  const { code } = error;
  const description = error.description.trimEnd();
  if (/no tenant identifiers? (was|were) provided/.test(description))
    return `${description} (${code})\nSet ZEEBE_DEFAULT_TENANT_ID to the tenant, such as '<default>'.`;
  const signInAdvice = signInOutageAdvice(description);
  if (signInAdvice !== undefined) return `${description} (${code})\n${signInAdvice}`;
  const outage = outageBehind(error);
  const cause = outage === undefined ? '' : `\n${outage}`;
  if (UNREPEATABLE_CALL.test(error.call) && isOutcomeUnknown(error)) {
    const advice = error.call.startsWith('CreateProcessInstance') ? LOST_START_ADVICE : LOST_RESPONSE_ADVICE;
    return `No response arrived: ${description} (${code})${cause}\n${advice}`;
  }
  if (outage !== undefined) return `${description} (${code})${cause}`;
  switch (code) {
    case 'UNAVAILABLE':
      return unavailableText(description);
    case 'DEADLINE_EXCEEDED':
      return `The request timed out: ${description}\nAllow more time with --request-timeout, for example 1m.`;
    case 'UNAUTHENTICATED':
      return `Authentication failed: ${description}\n${credentialsAdvice(description)}`;
    default:
      // Only the rejection of a deployment has several lines. In other errors a line break comes from user data, so it is
      // escaped.
      return `${/^Deploy/.test(error.call) ? inPlainWords(description) : formatText(inPlainWords(description))} (${code})`;
  }
}

function unavailableText(description: string): string {
  // This message comes from a reachable gateway, so the cause may be a mistyped key or a key of another cluster.
  if (errorReasonOf(description)?.kind === 'PARTITION_NOT_FOUND') {
    return `${description} (UNAVAILABLE)\nCheck the key; "grevy status" shows the partitions.`;
  }
  if (lacksEncryption(description)) return 'The gateway does not use TLS: pass --insecure.';
  const certificate = certificateProblem(description);
  if (certificate !== undefined) {
    return (
      `The certificate of the gateway is not trusted: ${certificate}\n` +
      'Pass the CA certificates with --cert-path (or ZEEBE_CA_CERTIFICATE_PATH), or the host name in the certificate with --authority.'
    );
  }
  if (description.startsWith('Name resolution failed')) {
    return `${description}\nCheck --address, or --host and --port (ZEEBE_ADDRESS, ZEEBE_HOST, ZEEBE_PORT).`;
  }
  return (
    `The gateway is not reachable: ${description.replace(/ ?Resolution note:$/, '')}\n` +
    'Start one with "grevy start", or name another with --address (or ZEEBE_ADDRESS). ' +
    'A gateway without TLS needs --insecure; a local one with TLS needs --insecure=false.'
  );
}
