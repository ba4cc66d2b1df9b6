/** The outbound connectors that Grevy has. The code of each is loaded at its first job. */
import type { Connector } from './connector.js';
import { loadKafkaPackage } from './kafka-package.js';

export interface LazyConnector {
  readonly type: string;
  /**
   * The keys of the connector's `inputs`. They are repeated here, because the worker has to name the variables to fetch before
   * the connector is loaded.
   */
  readonly variables: readonly string[];
  load(options?: { readonly ehloName?: string | undefined }): Promise<Connector>;
}

export const BUILT_IN_CONNECTORS: readonly LazyConnector[] = [
  {
    type: 'io.camunda:http-json:1',
    variables: [
      'url',
      'method',
      'headers',
      'queryParameters',
      'body',
      'authentication',
      'connectionTimeoutInSeconds',
      'readTimeoutInSeconds',
      'ignoreNullValues',
      'followRedirects',
      'skipEncoding',
      'storeResponse',
      'documentReturnFormat',
      'clientTls',
    ],
    load: async () => (await import('./outbound/rest.js')).REST_CONNECTOR,
  },
  {
    type: 'io.camunda:connector-graphql:1',
    variables: ['authentication', 'clientTls', 'documentReturnFormat', 'graphql'],
    load: async () => (await import('./outbound/graphql.js')).GRAPHQL_CONNECTOR,
  },
  {
    type: 'io.camunda.agenticai:aiagent-job-worker:1',
    variables: ['provider', 'data', 'agentContext', 'toolCallResults'],
    load: async () => (await import('./agent/agent-sub-process.js')).AGENT_SUB_PROCESS,
  },
  {
    type: 'io.camunda.agenticai:aiagent:1',
    variables: ['provider', 'data'],
    load: async () => (await import('./agent/agent-task.js')).AGENT_TASK,
  },
  {
    type: 'io.camunda.agenticai:aiagent:0',
    variables: ['provider', 'data'],
    load: async () => (await import('./agent/agent-task.js')).AGENT_TASK_PREVIEW,
  },
  {
    type: 'io.camunda.agenticai:aiagent:subprocess:2',
    variables: ['provider', 'data', 'agentContext', 'toolCallResults'],
    load: async () => (await import('./agent/agent-sub-process.js')).AGENT_SUB_PROCESS_WITH_BACKEND,
  },
  {
    type: 'io.camunda.agenticai:aiagent:task:2',
    variables: ['provider', 'data'],
    load: async () => (await import('./agent/agent-task.js')).AGENT_TASK_WITH_BACKEND,
  },
  {
    type: 'io.camunda.agenticai:adhoctoolsschema:1',
    variables: ['data'],
    load: async () => (await import('./agent/tools-schema.js')).TOOLS_SCHEMA,
  },
  {
    type: 'io.camunda.agenticai:mcpremoteclient:0',
    variables: ['data'],
    load: async () => (await import('./mcp/mcp-remote-client.js')).MCP_SSE_CLIENT,
  },
  {
    type: 'io.camunda.agenticai:mcpremoteclient:1',
    variables: ['data'],
    load: async () => (await import('./mcp/mcp-remote-client.js')).MCP_REMOTE_CLIENT,
  },
  {
    type: 'io.camunda:connector-jdbc:1',
    variables: ['database', 'connection', 'data'],
    load: async () => (await import('./outbound/sql/sql.js')).SQL_CONNECTOR,
  },
  {
    type: 'io.camunda:email:1',
    variables: ['protocol', 'authentication', 'data'],
    load: async (options) => (await import('./outbound/email.js')).emailConnector(options?.ehloName),
  },
  {
    type: 'io.camunda:sendgrid:1',
    variables: ['apiKey', 'apiUrl', 'from', 'to', 'template', 'content', 'attachments'],
    load: async () => (await import('./outbound/sendgrid.js')).SENDGRID_CONNECTOR,
  },
  {
    type: 'io.camunda:slack:1',
    variables: ['token', 'apiUrl', 'method', 'data'],
    load: async () => (await import('./outbound/slack.js')).SLACK_CONNECTOR,
  },
  {
    type: 'io.camunda:connector-kafka:1',
    variables: [
      'schemaStrategy',
      'avro',
      'authentication',
      'topic',
      'additionalProperties',
      'message',
      'headers',
    ],
    load: async () => (await loadKafkaPackage()).KAFKA_PRODUCER,
  },
];
