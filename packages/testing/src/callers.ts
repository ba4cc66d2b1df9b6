/** Passes the caller's identity from a test engine's clients to its gateway. */
import type { GatewayCalls, LocalCall, Sender } from '@grevy/protocol';

const PREFIX = 'Test ';

export interface TestCaller {
  /** The caller's only tenant, or undefined if the caller has access to all tenants. */
  readonly tenantId?: string | undefined;
  readonly sender?: Sender | undefined;
}

/** Wraps the gateway's calls so that each has a header that identifies the caller. */
export function callsOf(caller: TestCaller, calls: GatewayCalls): GatewayCalls {
  const named = <Call extends LocalCall>(call: Call): Call => {
    const given = call.header.bind(call);
    const header = (name: string): string | undefined =>
      name === 'authorization' ? PREFIX + JSON.stringify(caller) : given(name);
    return Object.assign(call, { header });
  };
  return {
    unary: (name, request, call) => calls.unary(name, request, named(call)),
    stream: (name, request, stream) => calls.stream(name, request, named(stream)),
  };
}

/**
 * Reads the test caller's identity from the authorization header. Ordinary credentials, such as an application's own client
 * sends, are ignored.
 */
export function callerOf(authorization: string | undefined): TestCaller {
  if (authorization?.startsWith(PREFIX) !== true) return {};
  return JSON.parse(authorization.slice(PREFIX.length)) as TestCaller;
}
