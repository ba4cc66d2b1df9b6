/**
 * Lists the inputs that Camunda Modeler's connector templates can set, but that Grevy's connectors do not implement (spec 34
 * §2.6). The connectors and `grevy check` both use this table. Unknown inputs that are not listed are allowed, because templates
 * also set helper inputs that no connector reads.
 */
import { CREDENTIAL_INPUT, credentialReferenceOf } from '@grevy/protocol/stored-credentials';

export interface LackingInput {
  /**
   * The target of an input mapping, or the name of an inbound connector's property. Nested names match too, so `a` covers `a.b`.
   */
  readonly name: string;
  /** The unsupported values of the input. By default, every value is unsupported. */
  readonly values?: readonly string[];
  /** The only supported values of the input. */
  readonly except?: readonly string[];
  /** If set, the input may refer to a stored credential. Any other source expression is unsupported, whatever its value. */
  readonly exceptCredential?: true;
  /** The advice on what the user can do instead, in whole sentences. */
  readonly advice: string;
}

function storedConnection(name: string): LackingInput {
  return {
    name,
    advice: "This connector takes no stored credential. Fill in the element's own fields, with secrets.",
  };
}

const HTTP: readonly LackingInput[] = [
  {
    name: CREDENTIAL_INPUT,
    exceptCredential: true,
    advice: 'It can only be one whole cluster variable, such as =camunda.vars.env.erp.',
  },
];

const NO_SCHEMAS = 'Avro and schema registries are not supported. Send and read messages as text or JSON.';
const KAFKA: readonly LackingInput[] = [
  storedConnection('kafkaConnectionConfiguration'),
  { name: 'schemaStrategy.type', except: ['noSchema'], advice: NO_SCHEMAS },
  { name: 'serializationType', except: ['json'], advice: NO_SCHEMAS },
  { name: 'avro.schema', advice: NO_SCHEMAS },
];

const AGENT_MEMORY: LackingInput = {
  name: 'data.memory.storage.type',
  values: ['custom', 'aws-agentcore'],
  advice: 'Keep the conversation in the process or in a document.',
};

function onlyOneOf(name: string, except: readonly string[]): LackingInput {
  return { name, except, advice: `For this job type, Grevy has ${except.join(', ')}.` };
}

const AGENT: readonly LackingInput[] = [
  AGENT_MEMORY,
  onlyOneOf('provider.type', [
    'openai',
    'openaiCompatible',
    'anthropic',
    'bedrock',
    'azureOpenAi',
    'google-vertex-ai',
  ]),
];

/**
 * The unsupported inputs of one variant of the AI agent template, in which each provider has a `backend` setting. Unknown
 * provider settings need not be listed, because the agent itself rejects them.
 */
const AGENT_WITH_BACKEND: readonly LackingInput[] = [
  AGENT_MEMORY,
  onlyOneOf('provider.type', ['openai', 'anthropic', 'bedrock']),
  onlyOneOf('provider.openai.backend.type', ['openai-api', 'foundry', 'custom']),
  onlyOneOf('provider.openai.backend.foundry.authentication.type', ['apiKey', 'clientCredentials']),
  onlyOneOf('provider.anthropic.backend.type', ['anthropic-api', 'custom']),
  storedConnection('provider.openai.backend.custom.openAiCustomCredential'),
  { name: 'provider.openai.api.completions.serverTools', advice: 'Model the tool as an element.' },
];

/** The unsupported inputs of each connector, by job type or by `inbound.type`. */
const LACKING_INPUTS = new Map<string, readonly LackingInput[]>([
  ['io.camunda:http-json:1', HTTP],
  ['io.camunda:connector-graphql:1', HTTP],
  [
    'io.camunda:email:1',
    [
      storedConnection('emailAccountConfiguration'),
      { name: 'protocol', except: ['smtp'], advice: 'The e-mail task only sends messages, by SMTP.' },
    ],
  ],
  ['io.camunda:slack:1', [storedConnection('slackCredential')]],
  ['io.camunda:connector-kafka:1', KAFKA],
  [
    'io.camunda:connector-jdbc:1',
    [
      storedConnection('configuration'),
      { name: 'database', except: ['POSTGRESQL'], advice: 'The SQL connector works only with PostgreSQL.' },
    ],
  ],

  ['io.camunda.agenticai:aiagent:1', AGENT],
  ['io.camunda.agenticai:aiagent-job-worker:1', AGENT],
  ['io.camunda.agenticai:aiagent:0', AGENT],
  ['io.camunda.agenticai:aiagent:task:2', AGENT_WITH_BACKEND],
  ['io.camunda.agenticai:aiagent:subprocess:2', AGENT_WITH_BACKEND],

  ['io.camunda:slack-webhook:1', [storedConnection('inbound.slackCredential')]],
  ['io.camunda:http-polling:1', HTTP],
  ['io.camunda:connector-kafka-inbound:1', KAFKA],
  ['io.camunda:connector-email-inbound:1', [storedConnection('emailAccountConfiguration')]],
]);

export function lackingInputsOf(type: string): readonly LackingInput[] {
  return LACKING_INPUTS.get(type) ?? [];
}

/**
 * Returns a message if the connector does not support this value of the input. Returns undefined for a supported or empty value.
 * @param value undefined if the value is an expression whose result is not known yet
 */
export function problemOfValue(
  { name, values, except, advice }: LackingInput,
  value: string | undefined,
  noun: 'input' | 'property',
): string | undefined {
  if (value?.trim() === '') return undefined;
  if (values === undefined && except === undefined)
    return `The ${noun} '${name}' is not supported. ${advice}`;
  // The value of a secret is unknown here, like that of an expression, and must not be quoted in a message.
  if (value === undefined || value.includes('secrets.')) return undefined;
  const isAmong = (words: readonly string[]): boolean =>
    words.some((word) => word.toLowerCase() === value.trim().toLowerCase());
  const isLacking = values === undefined ? !isAmong(except ?? []) : isAmong(values);
  return isLacking ? `The value '${value}' of the ${noun} '${name}' is not supported. ${advice}` : undefined;
}

/**
 * Returns an error message for each unsupported connector input that an element uses. Only the model is inspected; nothing is
 * run.
 * @param settings pairs of an input mapping's target and source, or of a property's name and value
 */
export function problemsOfSettings(
  type: string,
  settings: readonly (readonly [name: string, text: string])[],
  noun: 'input' | 'property',
): readonly string[] {
  return lackingInputsOf(type).flatMap((lacking) => problemsOfSources(lacking, settings, noun));
}

/** Returns the error messages for those settings of an element that use the given unsupported connector input. */
export function problemsOfSources(
  lacking: LackingInput,
  settings: readonly (readonly [name: string, text: string])[],
  noun: 'input' | 'property',
): readonly string[] {
  const isCredential = (name: string, text: string): boolean =>
    lacking.exceptCredential === true &&
    name.trim() === lacking.name &&
    credentialReferenceOf(text) !== undefined;
  const problems = settings
    .filter(([name, text]) => `${name.trim()}.`.startsWith(`${lacking.name}.`) && !isCredential(name, text))
    .flatMap(([, text]) => problemOfValue(lacking, constantOf(text.trim()), noun) ?? []);
  return [...new Set(problems)];
}

/** The value of a static text or of a string in FEEL; the empty string for FEEL's empty values. */
function constantOf(text: string): string | undefined {
  if (!text.startsWith('=')) return text;
  if (/^=\s*(null|\{\s*\}|\[\s*\])?$/.test(text)) return '';
  return /^=\s*"([^"\\]*)"$/.exec(text)?.[1];
}
