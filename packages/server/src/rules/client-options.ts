/** The options with which the gRPC port and the REST port serve under the current rules (ADR 340). */
import { type Authenticate, GrpcError, NO_AUTHENTICATION, StatusCode } from '@grevy/gateway';
import type { ConfiguredGateway } from '../configuration/gateway-options.js';
import type { ServerOptions } from '../server-options.js';

export interface ClientOptions extends Pick<ServerOptions, 'rest'> {
  readonly gateway?: (ConfiguredGateway & { readonly authenticate?: Authenticate }) | undefined;
}

/** Returns a function whose results are deeply equal as long as the ports can stay as they are. */
export function clientOptionsOf(own: ServerOptions): () => ClientOptions {
  const { rules, gateway, rest } = own;
  const refuse: Authenticate = () => {
    throw new GrpcError(
      StatusCode.UNAVAILABLE,
      rules?.refusalOfClients ?? 'The server is starting. Please try again.',
    );
  };
  const refusing: ClientOptions = {
    gateway: {
      ...gateway,
      // Further processes would authenticate by themselves.
      processes: 1,
      authenticate: refuse,
      settings: { ...gateway?.settings, authentication: NO_AUTHENTICATION, identityData: undefined },
    },
    rest: rest && { ...rest, browserSignIn: undefined },
  };
  return () => {
    if (rules === undefined) return { gateway, rest };
    return rules.refusalOfClients === undefined
      ? { gateway: rules.options.gateway, rest: rules.options.rest }
      : refusing;
  };
}
