/** The job types of connectors, and the advice for a user whose instance waits for a connector (spec 34 §1). */

/** The names of the connectors that `grevy connectors` runs, by job type or by `inbound.type`. */
export const CONNECTOR_NAMES: ReadonlyMap<string, string> = new Map([
  ['io.camunda:http-json:1', 'REST'],
  ['io.camunda:connector-graphql:1', 'GraphQL'],
  ['io.camunda:connector-jdbc:1', 'SQL'],
  ['io.camunda:email:1', 'e-mail'],
  ['io.camunda:sendgrid:1', 'SendGrid'],
  ['io.camunda:slack:1', 'Slack'],
  ['io.camunda:connector-kafka:1', 'Kafka'],
  ['io.camunda.agenticai:aiagent:1', 'AI agent'],
  ['io.camunda.agenticai:aiagent-job-worker:1', 'AI agent'],
  ['io.camunda.agenticai:aiagent:0', 'AI agent'],
  ['io.camunda.agenticai:aiagent:task:2', 'AI agent'],
  ['io.camunda.agenticai:aiagent:subprocess:2', 'AI agent'],
  ['io.camunda.agenticai:adhoctoolsschema:1', 'ad-hoc tools schema'],
  ['io.camunda.agenticai:mcpremoteclient:0', 'MCP client'],
  ['io.camunda.agenticai:mcpremoteclient:1', 'MCP client'],
  ['io.camunda:webhook:1', 'webhook'],
  ['io.camunda:slack-webhook:1', 'Slack webhook'],
  ['io.camunda:http-polling:1', 'HTTP polling'],
  ['io.camunda:connector-kafka-inbound:1', 'Kafka'],
  ['io.camunda:connector-email-inbound:1', 'e-mail'],
]);

/**
 * Matches types such as `io.camunda:http-json:1` and `io.camunda.agenticai:aiagent:1`, but not the engine's own
 * `io.camunda.zeebe:…`.
 */
const CONNECTOR_TYPE = /^io\.camunda(?!\.zeebe:)(\.[\w.-]+)?:/;

export function isConnectorType(jobType: string): boolean {
  return CONNECTOR_TYPE.test(jobType);
}

export const HOW_TO_START_CONNECTORS = 'Run "grevy connectors", or start the server with --connectors.';

/** Returns advice on how to run the connector for a job type, or undefined if the type is not a connector's. */
export function connectorAdvice(jobType: string): string | undefined {
  const name = CONNECTOR_NAMES.get(jobType);
  if (name !== undefined) return `It needs the ${name} connector. ${HOW_TO_START_CONNECTORS}`;
  if (!isConnectorType(jobType)) return undefined;
  return 'It needs a connector that Grevy does not have. Write one for "grevy connectors --module", or run a worker for this job type.';
}
