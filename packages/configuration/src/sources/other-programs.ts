/** Recognizes environment variables that look like settings of a server, but are meant for clients or are set by Kubernetes. */

/** Matches the service link variables that Kubernetes sets in every container for each service of its namespace. */
const SERVICE_LINK = /_(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT_\d+_(TCP|UDP|SCTP)(_(ADDR|PORT|PROTO))?)$/;

/** Matches the value of Kubernetes' `<SERVICE>_PORT` variable, which is a service's address and not a port to listen on. */
const SERVICE_ADDRESS = /^(tcp|udp|sctp):\/\/\S+:\d+$/;

/** Matches the value of any other service link variable: an IP address, a port or a protocol. */
const PART_OF_ADDRESS = /^([\d.]+|[\da-f]*:[\da-f:]+|tcp|udp|sctp)$/;

/** Matches an exporter's arguments, which may be named `service.host` or `service.port` without being service links. */
const EXPORTER_ARGUMENT = /_EXPORTERS_.+_ARGS_/;

/** The names that Camunda's clients and the credentials files of its cloud use after `CAMUNDA_` or `ZEEBE_`. */
const CLIENT_NAMES = [
  '(CLIENT|OAUTH|AUTH|BASIC_AUTH|COOKIE_AUTH|TOKEN|CREDENTIALS|MTLS|SSL_CLIENT|CUSTOM|CONSOLE|SDK)_.*',
  '(WORKER|JOB_WORKER|DEFAULT|CONNECTOR|CONNECTORS|SUPPORT_LOG)_.*',
  '((REST|GRPC|GATEWAY)_)?ADDRESS',
  '((OPERATE|TASKLIST|OPTIMIZE|MODELER)_)?BASE_URL',
  'CLUSTER_(ID|REGION|URL)',
  '.*_OAUTH_AUDIENCE',
  '(IN)?SECURE_CONNECTION',
  'AUTHORIZATION_SERVER_URL|CA_CERTIFICATE_PATH|OVERRIDE_AUTHORITY|KEEP_ALIVE|TENANT_IDS?|LOG_LEVEL',
  // The `.env` file of Camunda's published Docker Compose setups has such variables for the versions of the images.
  '(.*_)?VERSION',
];
const CLIENT_VARIABLE = new RegExp(`^(CAMUNDA|ZEEBE)_(${CLIENT_NAMES.join('|')})$`);

/** Matches the variables that web servers set. */
const WEB_SERVER_VARIABLE = /^DOCUMENT_(ROOT|URI)$/;

/**
 * Whether an environment variable is meant for a client or a web server, or is set by Kubernetes.
 * @param variable an upper-case name that is not the variable of a supported setting
 */
export function isForAnotherProgram(variable: string): boolean {
  return [SERVICE_LINK, CLIENT_VARIABLE, WEB_SERVER_VARIABLE].some((pattern) => pattern.test(variable));
}

/**
 * Whether an environment variable is a Kubernetes service link. The name alone is not enough, because the links of a service such
 * as `document-store` look like settings. The value is therefore checked too.
 */
export function isServiceLink(variable: string, value: string): boolean {
  if (SERVICE_ADDRESS.test(value)) return variable.endsWith('_PORT') || SERVICE_LINK.test(variable);
  return SERVICE_LINK.test(variable) && PART_OF_ADDRESS.test(value) && !EXPORTER_ARGUMENT.test(variable);
}
