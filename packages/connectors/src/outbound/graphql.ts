/**
 * The GraphQL connector: a REST call that carries a query. A response with status 200 counts as a success even if it has
 * `errors`.
 */
import { defineConnector } from '../connector.js';
import { input } from '../input.js';
import { jsonText } from '../json.js';
import { credentialsBelow, readAuthentication } from './rest-authentication.js';
import { callRest, REST_CREDENTIALS, REST_INPUTS } from './rest.js';

export const GRAPHQL_CONNECTOR = defineConnector({
  type: 'io.camunda:connector-graphql:1',
  inputs: {
    authentication: input.optional(input.context),
    clientTls: REST_INPUTS.clientTls,
    documentReturnFormat: REST_INPUTS.documentReturnFormat,
    graphql: input.object({
      // Versions 1 to 3 of the element template put the bearer token into `graphql.authentication`, and the authentication type
      // into the top-level `authentication`.
      authentication: input.optional(input.context),
      documentReturnFormat: input.optional(REST_INPUTS.documentReturnFormat),
      url: REST_INPUTS.url,
      method: input.optional(input.choice('GET', 'POST'), 'POST'),
      query: input.text,
      variables: input.optional(input.context),
      headers: REST_INPUTS.headers,
      connectionTimeoutInSeconds: REST_INPUTS.connectionTimeoutInSeconds,
      readTimeoutInSeconds: REST_INPUTS.readTimeoutInSeconds,
      storeResponse: REST_INPUTS.storeResponse,
    }),
  },
  credentials: [...REST_CREDENTIALS, ...credentialsBelow('graphql.authentication')],
  inputsWithoutSecrets: ['graphql.query'],
  execute({ graphql: { query, variables, ...request }, ...inputs }, context) {
    const fields = [request.authentication, inputs.authentication]
      .flatMap((given) => Object.entries(given ?? {}))
      .filter(([, value]) => value !== null && value !== '');
    const isGet = request.method === 'GET';
    return callRest(
      {
        ...request,
        authentication: readAuthentication(
          fields.length === 0 ? null : Object.fromEntries(fields),
          'authentication',
        ),
        clientTls: inputs.clientTls,
        documentReturnFormat: request.documentReturnFormat ?? inputs.documentReturnFormat,
        queryParameters: isGet ? { query, ...(variables && { variables: jsonText(variables) }) } : {},
        // The body is serialised here, so that a reference to a document is sent as it is, and not replaced by the document's
        // content.
        body: jsonText({ query, variables }),
        ignoreNullValues: false,
        followRedirects: false,
        skipEncoding: false,
      },
      context,
    );
  },
});
