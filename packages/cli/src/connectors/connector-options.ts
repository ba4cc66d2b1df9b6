/** The options that `grevy connectors` and `grevy start --connectors` share. Nothing here loads the connectors. */
import { type Command, InvalidArgumentError, Option } from 'commander';

export interface ConnectorFlags {
  readonly allow?: readonly string[];
  readonly listedOnly?: boolean;
  readonly secrets?: string;
  readonly secretHost?: readonly string[];
  readonly module?: readonly string[];
  readonly type?: readonly string[];
  readonly tenant?: readonly string[];
  readonly concurrency?: number;
  readonly ehloName?: string;
  readonly webhookHost?: string;
  readonly webhookPort?: number;
  readonly webhookUrl?: string;
  readonly webhookTenant?: Readonly<Record<string, string>>;
}

const repeated = (value: string, earlier: readonly string[] | undefined): readonly string[] => [
  ...(earlier ?? []),
  value,
];

const listed = (value: string, earlier: readonly string[] | undefined): readonly string[] => [
  ...(earlier ?? []),
  ...value.split(',').map((each) => each.trim()),
];

/** Parses a list of hosts. A tenant prefix also applies to the following hosts, so in `acme=a,b` both are for `acme`. */
function hosts(value: string, earlier: readonly string[] = []): readonly string[] {
  let tenant = '';
  const entries = listed(value, []).map((entry) => {
    const hostStart = entry.lastIndexOf('=') + 1;
    if (hostStart > 0) tenant = entry.slice(0, hostStart);
    return tenant + entry.slice(hostStart);
  });
  return [...earlier, ...entries];
}

function webhookTenant(
  value: string,
  earlier: ConnectorFlags['webhookTenant'],
): ConnectorFlags['webhookTenant'] {
  const [, id, tenantId] = /^(.+)=([^=]+)$/.exec(value) ?? [];
  if (id !== undefined && tenantId !== undefined) return { ...earlier, [id]: tenantId };
  throw new InvalidArgumentError('Expected ID=TENANT, such as orders=acme.');
}

function positive(value: string): number {
  if (/^[1-9]\d{0,4}$/.test(value)) return Number(value);
  throw new InvalidArgumentError('Expected a number from 1 to 99999.');
}

function port(value: string): number {
  if (/^\d+$/.test(value) && Number(value) <= 65_535) return Number(value);
  throw new InvalidArgumentError('Expected a port from 0 to 65535.');
}

/** Creates new option objects on each call, because an option can belong to only one command. */
export function connectorOptions(): readonly Option[] {
  return [
    new Option(
      '--allow <host[:port]>',
      'let connectors call this host although it is not public; also *.example.com or 10.0.0.0/8, and TENANT=HOST for one tenant (repeatable)',
    ).argParser(hosts),
    new Option('--listed-only', 'refuse public hosts too, unless --allow lists them'),
    new Option(
      '--secrets <directory>',
      'directory with a file for each secret, besides the variables SECRET_NAME',
    ),
    new Option(
      '--secret-host <name=host[:port]>',
      'let jobs that use this secret call only these hosts (repeatable)',
    ).argParser(repeated),
    new Option(
      '--module <file>',
      'JavaScript module that exports connectors of your own (repeatable)',
    ).argParser(repeated),
    new Option('--type <type>', 'run only the connectors of these types (repeatable, default all)').argParser(
      listed,
    ),
    new Option(
      '--tenant <id>',
      'work only for these tenants (repeatable, default all that the credentials have)',
    ).argParser(listed),
    new Option(
      '--concurrency <number>',
      'jobs of each connector that run at the same time, two thirds of them for one process (default 48)',
    ).argParser(positive),
    new Option('--ehlo-name <host>', 'name with which the e-mail connector greets mail servers'),
    new Option('--webhook-host <address>', 'address on which webhooks listen (default 127.0.0.1)'),
    new Option(
      '--webhook-port <port>',
      'port of webhooks (default 8086, opened for the first one)',
    ).argParser(port),
    new Option('--webhook-url <url>', 'public URL of that port, for signatures that cover the URL'),
    new Option('--webhook-tenant <id=tenant>', 'move this webhook ID to this tenant (repeatable)').argParser(
      webhookTenant,
    ),
  ];
}

export interface ManagementFlags {
  readonly managementHost?: string;
  readonly managementPort?: number;
}

/** Adds the management options, which only `grevy connectors` needs, because a server has a management port of its own. */
export function addManagementOptions(command: Command): Command {
  return command
    .option('--management-host <address>', 'address on which probes and metrics listen (default 127.0.0.1)')
    .option('--management-port <port>', 'port of health probes and metrics (default none)', port);
}

export function addConnectorOptions(command: Command): Command {
  for (const option of connectorOptions()) command.addOption(option.helpGroup('Connectors:'));
  return command;
}
