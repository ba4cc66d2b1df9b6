/** How the clients of a test engine tell its gateway who makes a call. */
import type { GatewayCalls, LocalCall, Sender } from '@grevy/protocol';

const PREFIX = 'Test ';

export interface TestCaller {
  /** Undefined for somebody who has all tenants. */
  readonly tenantId?: string | undefined;
  readonly sender?: Sender | undefined;
}

/** The same calls, each with a header that says who makes it. */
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

/** The credentials of an application's own client mean nothing here. */
export function callerOf(authorization: string | undefined): TestCaller {
  if (authorization?.startsWith(PREFIX) !== true) return {};
  return JSON.parse(authorization.slice(PREFIX.length)) as TestCaller;
}
