/** The GraphQL connector: a REST call that carries a query. `errors` in a response with status 200 are a success. */
import { defineConnector } from '../connector.js';
import { input } from '../input.js';
import { jsonText } from '../json.js';
import { callRest, REST_CREDENTIALS, REST_INPUTS } from './rest.js';

const { url, headers, authentication, connectionTimeoutInSeconds, readTimeoutInSeconds, storeResponse } =
  REST_INPUTS;

export const GRAPHQL_CONNECTOR = defineConnector({
  type: 'io.camunda:connector-graphql:1',
  inputs: {
    authentication,
    graphql: input.object({
      url,
      method: input.optional(input.choice('GET', 'POST'), 'POST'),
      query: input.text,
      variables: input.optional(input.context),
      headers,
      connectionTimeoutInSeconds,
      readTimeoutInSeconds,
      storeResponse,
    }),
  },
  credentials: REST_CREDENTIALS,
  inputsWithoutSecrets: ['graphql.query'],
  execute({ authentication, graphql: { query, variables, ...request } }, context) {
    const isGet = request.method === 'GET';
    return callRest(
      {
        ...request,
        authentication,
        queryParameters: isGet ? { query, ...(variables && { variables: jsonText(variables) }) } : {},
        // As text, so that a reference to a document stays one.
        body: jsonText({ query, variables }),
        ignoreNullValues: false,
        followRedirects: false,
        skipEncoding: false,
      },
      context,
    );
  },
});
