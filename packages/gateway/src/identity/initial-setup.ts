/** Sends the initial identity data to partition 1, in as many commands as its size needs (spec 32 §3.2). */
import { assignmentOfEntity } from '@grevy/identity';
import {
  type CommandOutcome,
  type IdentityEntity,
  identityEntry,
  type IdentitySetupValue,
  NO_KEY,
  VALUE_TYPES,
} from '@grevy/protocol';
import type { Logger } from '../logger.js';
import type { InitialIdentityData } from './identity-settings.js';
import { labelOf } from './initial-data.js';

interface SetupOptions {
  readonly initialData: InitialIdentityData | undefined;
  readonly maxMessageSizeBytes: number;
  readonly logger: Logger;
}

export class InitialSetup {
  /** The size of a command's entries. Only the partition knows how large their events are, so each rejection for size halves it. */
  #maxBytes: number;

  constructor(
    private readonly options: SetupOptions,
    private readonly send: (value: IdentitySetupValue) => Promise<CommandOutcome>,
  ) {
    this.#maxBytes = options.maxMessageSizeBytes;
  }

  /** Sends the entities in their order. Resolves to false if they have to be sent again. */
  async apply(entities: readonly IdentityEntity[]): Promise<boolean> {
    const { restoreToken = '' } = this.options.initialData ?? {};
    for (let rest = entities; rest.length > 0;) {
      const { entries, bytes } = firstEntries(rest, this.#maxBytes);
      const keepsToken = restoreToken !== '' && entries.length < rest.length;
      const grantsBackend = entries.some(({ entity }) => assignmentOfEntity(entity)?.role === 'backend');
      const outcome = await this.send(
        VALUE_TYPES.IDENTITY_SETUP.value.create({ entries, restoreToken, keepsToken, grantsBackend }),
      );
      if (isTooLarge(outcome) && entries.length > 1) this.#maxBytes = bytes / 2;
      else if (this.#report(outcome, entries.length === 1 ? rest[0] : undefined))
        rest = rest.slice(entries.length);
      else return false;
    }
    return true;
  }

  /** Logs what the partition has done with a command. Returns false if the command has to be sent again. */
  #report(outcome: CommandOutcome, onlyEntity: IdentityEntity | undefined): boolean {
    const { logger } = this.options;
    const problems = problemsOf(outcome);
    const subject = onlyEntity !== undefined && isTooLarge(outcome) ? ` (${labelOf(onlyEntity)})` : '';
    for (const problem of problems ?? [])
      logger.warn({}, `Initial identity data was not stored${subject}: ${problem}`);
    if (outcome.kind === 'accepted' && outcome.record.valueType === 'IDENTITY_SETUP') {
      for (const entity of outcome.record.value.entries.flatMap((entry) => entry.entity ?? []))
        logger.info({}, `Initial identity data was added to the stored data: ${labelOf(entity)}`);
    }
    return problems !== undefined;
  }
}

/** Returns the entries of as many entities as fit, and at least one. */
function firstEntries(entities: readonly IdentityEntity[], maxBytes: number) {
  const entries = [];
  let bytes = 0;
  for (const entity of entities) {
    const entry = { entity, creationKey: NO_KEY };
    const size = identityEntry.measureSize(entry);
    if (entries.length > 0 && bytes + size > maxBytes) break;
    entries.push(entry);
    bytes += size;
  }
  return { entries, bytes };
}

function isTooLarge(outcome: CommandOutcome): boolean {
  if (outcome.kind === 'rejected') return outcome.rejectionType === 'EXCEEDED_BATCH_RECORD_SIZE';
  return outcome.kind === 'failed' && outcome.code === 'MALFORMED_REQUEST';
}

/** Returns the problems that kept initial data from being stored, or undefined if the command has to be sent again. */
function problemsOf(outcome: CommandOutcome): readonly string[] | undefined {
  if (outcome.kind === 'rejected') return [`${outcome.rejectionType} ${outcome.reason}`];
  if (outcome.kind === 'failed') return outcome.code === 'MALFORMED_REQUEST' ? [outcome.message] : undefined;
  return outcome.record.valueType === 'IDENTITY_SETUP' ? outcome.record.value.problems : [];
}
