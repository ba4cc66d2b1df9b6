/** `grevy grant`, `revoke` and `password`, and the commands below `grevy user`, `group`, `role`, `tenant`, `mapping-rule` and `authorization`. */
import {
  type ContainerType,
  CONTAINER_TYPES,
  type Identity,
  IDENTITY_KINDS,
  OWNER_TYPES,
  type OwnerType,
  pluralOf,
  READY_ROLE_IDS,
  READY_ROLES,
  RESOURCE_WORDS,
  STORED_TYPES,
  type StoredType,
} from '@grevy/api/identity';
import { type Command, Option } from 'commander';
import type { ListingOptions } from '../commands/listing.js';
import { onRest, restAction } from '../rest/rest-action.js';
import type { ConfirmOptions } from '../terminal/confirm.js';
import { FlagValues } from '../terminal/flag-options.js';
import { addServerFlags } from '../terminal/help-layout.js';
import type { OutputOptions } from '../terminal/output.js';
import { repeated } from '../terminal/repeated-option.js';
import type { GrantArguments } from './authorizations.js';
import type { SaveOptions } from './entities.js';

const LIMIT = ['--limit <number>', 'number of rows (default 100)'] as const;
const YES = ['--yes', 'do not ask, even if this ends your own role admin'] as const;
const YES_TO_UNKNOWN = ['--yes', 'do not ask, even if a user has never signed in at the provider'] as const;

interface ReadyRoleOptions extends OutputOptions {
  readonly process?: readonly string[];
  readonly decision?: readonly string[];
  readonly message?: readonly string[];
}

export function addIdentityCommands(program: Command): void {
  addReadyRoleCommands(program);
  for (const type of STORED_TYPES) {
    const parent = program.command(flagOf(type)).description(`Manage ${pluralOf(type)}`);
    addEntityCommands(parent, type);
    const containerType = CONTAINER_TYPES.find((each) => each === type);
    if (containerType !== undefined) addMemberCommands(parent, containerType);
    addCommonOptions(parent);
  }
  const parent = program.command('authorization').description('Grant, revoke and list permissions');
  addAuthorizationCommands(parent);
  addCommonOptions(parent);
  const password = program
    .command('password')
    .summary('Change your own password')
    .description(
      'Change your own password. It asks for the current and the new one, or reads them as two lines from standard input',
    )
    .option('--json', 'print JSON')
    .action(restAction(async () => (await import('./password.js')).changeOwnPassword));
  addServerFlags(password);
}

function addReadyRoleCommands(program: Command): void {
  for (const [name, description] of [
    ['grant', 'Grant a ready role, for all processes or for chosen ones'],
    ['revoke', 'Revoke a ready role, wholly or for chosen processes'],
  ] as const) {
    const command = program
      .command(name)
      .description(description)
      .argument('<ready-role>', READY_ROLE_IDS.join(', '))
      .option('--process <id>', 'only for this process; may be repeated', repeated)
      .option('--decision <id>', 'for an operator: this decision; may be repeated', repeated)
      .option(
        '--message <name>',
        'for an operator or a worker: publishing this message; may be repeated',
        repeated,
      )
      .addHelpText('after', formatReadyRoles)
      .action((role: string, options: ReadyRoleOptions, self: Command) => {
        const { process: processes, decision: decisions, message: messages } = options;
        const given = { role, owners: ownersOf(self), processes, decisions, messages };
        return onRest(self, async (rest) => (await import('./ready-roles.js'))[name](given, rest, options));
      });
    addOwnerOptions(command, OWNER_TYPES, '; may be repeated');
    if (name === 'grant') command.option(...YES_TO_UNKNOWN);
    addServerFlags(command.option('--json', 'print JSON'));
  }
}

function formatReadyRoles(): string {
  return ['', 'Ready roles:', ...READY_ROLE_IDS.map((id) => `  ${id}: ${READY_ROLES[id].summary}`)].join(
    '\n',
  );
}

function addCommonOptions(parent: Command): void {
  for (const command of parent.commands) addServerFlags(command.option('--json', 'print JSON'));
}

function addEntityCommands(parent: Command, type: StoredType): void {
  const { noun, fields } = IDENTITY_KINDS[type];
  const entities = () => import('./entities.js');
  const valuesOf = (self: Command): Readonly<Record<string, string>> =>
    Object.fromEntries(
      fields.flatMap(({ name }) => {
        const value = FlagValues.of(self).optionalText(name);
        return value === undefined ? [] : [[name, value]];
      }),
    );
  const list = parent
    .command('list')
    .description(`List the ${pluralOf(type)}`)
    .option(...LIMIT)
    .action((options: ListingOptions, self: Command) =>
      onRest(self, async (rest) => (await entities()).list(type, rest, options)),
    );
  commandOnOne(
    parent,
    type,
    'show',
    `Show a ${noun}${type === 'TENANT' ? '' : ' and what it may do'}`,
  ).action((id: string, options: OutputOptions, self: Command) =>
    onRest(self, async (rest) => (await import('./show.js')).show({ type, id }, rest, options)),
  );
  const password = type === 'USER' ? ', with a password from a prompt or from standard input' : '';
  const create = commandOnOne(parent, type, 'create', `Create a ${noun}${password}`).action(
    (id: string, options: SaveOptions, self: Command) =>
      onRest(self, async (rest) => (await entities()).create({ type, id }, valuesOf(self), rest, options)),
  );
  const update = commandOnOne(parent, type, 'update', `Change the given fields of a ${noun}`).action(
    (id: string, options: SaveOptions, self: Command) =>
      onRest(self, async (rest) => (await entities()).update({ type, id }, valuesOf(self), rest, options)),
  );
  for (const { name, isRequired = false } of fields) {
    const words = name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
    const option = () => new Option(`--${words.replace(' ', '-')} <string>`, `${words} of the ${noun}`);
    create.addOption(option().makeOptionMandatory(isRequired));
    update.addOption(option());
  }
  if (type === 'MAPPING_RULE') update.option(...YES);
  if (type === 'TENANT')
    create.option('--same-tenant', 'give the tenant the data of a deleted tenant with that ID');
  if (type === 'USER') {
    create.option('--same-person', 'give the user the tasks and requests of a deleted user with that name');
    list.option(
      '--search <words>',
      'only those with these words in the name, the username or the e-mail address',
    );
    list.option('--left', 'only those who have left');
    addDepartureCommands(parent);
    create.option('--first-admin', 'create the first administrator, which needs no credentials');
    update.option('--password', 'read a new password from a prompt or from standard input');
  }
  commandOnOne(parent, type, 'delete', `Delete a ${noun} with its memberships and authorizations`)
    .option(...YES)
    .action((id: string, options: ConfirmOptions, self: Command) =>
      onRest(self, async (rest) => (await entities()).remove({ type, id }, rest, options)),
    );
}

function addDepartureCommands(parent: Command): void {
  for (const [name, action, description] of [
    ['leave', 'markAsLeft', "Mark a provider's user as having left, and list their open tasks"],
    ['return', 'markAsReturned', 'Remove the mark that a user has left'],
  ] as const) {
    commandOnOne(parent, 'USER', name, description).action(
      (username: string, options: OutputOptions, self: Command) =>
        onRest(self, async (rest) => (await import('./people.js'))[action](username, rest, options)),
    );
  }
}

function addMemberCommands(parent: Command, type: ContainerType): void {
  const { noun, memberTypes } = IDENTITY_KINDS[type];
  const members = () => import('./members.js');
  commandOnOne(parent, type, 'members', `List the members of a ${noun}`).action(
    (id: string, options: OutputOptions, self: Command) =>
      onRest(self, async (rest) => (await members()).listMembers({ type, id }, rest, options)),
  );
  const add = commandOnOne(parent, type, 'add', `Add members to a ${noun}`)
    .option(...YES_TO_UNKNOWN)
    .action((id: string, options: ConfirmOptions, self: Command) =>
      onRest(self, async (rest) => (await members()).addMembers({ type, id }, ownersOf(self), rest, options)),
    );
  const remove = commandOnOne(parent, type, 'remove', `Remove members from a ${noun}`)
    .option(...YES)
    .action((id: string, options: ConfirmOptions, self: Command) =>
      onRest(self, async (rest) =>
        (await members()).removeMembers({ type, id }, ownersOf(self), rest, options),
      ),
    );
  for (const command of [add, remove]) addOwnerOptions(command, memberTypes, '; may be repeated');
}

function addAuthorizationCommands(parent: Command): void {
  const authorizations = () => import('./authorizations.js');
  parent
    .command('list')
    .description('List all authorizations, or those of one owner and of its groups and roles')
    .option(...LIMIT)
    .action((options: ListingOptions, self: Command) =>
      onRest(self, async (rest) => (await authorizations()).list(ownersOf(self), rest, options)),
    );
  for (const [name, description, permissions] of [
    ['grant', 'Add to the permissions that an owner has on a resource', '<permissions...>'],
    ['revoke', 'Take permissions on a resource from an owner; all if none is named', '[permissions...]'],
  ] as const) {
    const command = parent
      .command(name)
      .description(description)
      .argument('<type>', 'type of the resource, such as PROCESS_DEFINITION')
      .argument(
        '<resource>',
        "its id, or '*' for all; for USER_TASK also assignee, candidateUsers or candidateGroups",
      )
      .argument(permissions, 'such as READ_PROCESS_INSTANCE')
      .addHelpText('after', formatPermissionsByType)
      .action(
        (
          resourceType: string,
          resource: string,
          permissions: readonly string[],
          options: OutputOptions,
          self: Command,
        ) => {
          const given: GrantArguments = { owners: ownersOf(self), resourceType, resource, permissions };
          return onRest(self, async (rest) => (await authorizations())[name](given, rest, options));
        },
      );
    if (name === 'grant') command.option(...YES_TO_UNKNOWN);
  }
  for (const command of parent.commands) addOwnerOptions(command, OWNER_TYPES, '');
}

function formatPermissionsByType(): string {
  const lines = [...RESOURCE_WORDS].flatMap(([type, { permissions }]) => [
    `  ${type}`,
    ...Object.entries(permissions).map(([name, words]) => `    ${name}: ${words}`),
  ]);
  return ['', 'Permissions:', ...lines].join('\n');
}

function commandOnOne(parent: Command, type: StoredType, name: string, description: string): Command {
  return parent
    .command(name)
    .description(description)
    .argument(type === 'USER' ? '<username>' : '<id>');
}

function addOwnerOptions(command: Command, types: readonly OwnerType[], remark: string): void {
  for (const type of types) {
    command.option(`--${flagOf(type)} <id>`, `a ${IDENTITY_KINDS[type].noun}${remark}`, repeated);
  }
}

function ownersOf(command: Command): readonly Identity<OwnerType>[] {
  const flags = FlagValues.of(command);
  return OWNER_TYPES.flatMap((type) =>
    flags.list(new Option(`--${flagOf(type)}`).attributeName()).map((id) => ({ type, id })),
  );
}

function flagOf(type: StoredType | OwnerType): string {
  return IDENTITY_KINDS[type].noun.replace(' ', '-');
}
