/**
 * Finds out who has set a variable. A VARIABLE record does not say that, but it points to the command that caused it. If that
 * command carries the variable with the same value, or is a correction, the command's sender is the author. Otherwise the process
 * itself has set the variable.
 * Invariant: only the commands that are not yet processed are kept. Processing follows the order of the log.
 */
import {
  documentEntries,
  type DocumentCreated,
  expandDocument,
  EMPTY_DOCUMENT,
  type AnyRecord,
  type JsonDocument,
  type RecordOf,
} from '@grevy/protocol';
import { ACTOR_KINDS, type ActorKind } from '../../storage/states.js';
import type { Tables } from '../../projection/tables.js';

export interface Author {
  /** An id in the table `actors`. Null if the author is unknown. */
  readonly actor: number | null;
  /** The job or the user task that delivered the value. */
  readonly job: number | null;
  /** The element instance that has written the value. */
  readonly writer?: number | null;
}

export const UNKNOWN_AUTHOR: Author = { actor: null, job: null };

/** A command with the variables that it carries. */
interface Bringer {
  readonly position: number;
  readonly author: Author;
  readonly values: ReadonlyMap<string, string>;
}

export class Authors {
  readonly #commands = new Map<number, AnyRecord>();
  /** The log position of the oldest command in `#commands`, or `Infinity` if there is none. */
  #firstPosition = Infinity;
  #bringer: Bringer | undefined;

  /**
   * Creates the tracker of variable authors.
   * @param position the log position of the last record that is already in the tables. The tracker has not seen the commands up
   * to that position.
   */
  constructor(
    private readonly tables: Tables,
    private readonly position: number,
  ) {}

  /**
   * Remembers the commands that set variables, so that `of` can find a variable's author. Call it for every record, before
   * passing that record to `of`.
   */
  apply(record: AnyRecord): void {
    const { position, sourceRecordPosition } = record;
    if (sourceRecordPosition > this.#firstPosition) this.#forgetBefore(sourceRecordPosition);
    if (record.valueType === 'USER_TASK' && record.intent === 'COMPLETED') this.#noteCompletion(record);
    // Forget the command of a variable correction once its VARIABLE_DOCUMENT event has been seen. Variables that change later in
    // the same batch were written by conditional events, and must not be attributed to the command's sender.
    if (
      record.valueType === 'VARIABLE_DOCUMENT' &&
      record.intent !== 'UPDATING' &&
      isCorrection(this.#commands.get(sourceRecordPosition))
    )
      this.#commands.delete(sourceRecordPosition);
    if (record.recordType !== 'COMMAND' || sourceRecordPosition > 0) return;
    if (documentsOf(record).length === 0 && !isCorrection(record)) return;
    this.#commands.set(position, record);
    this.#firstPosition = Math.min(position, this.#firstPosition);
  }

  of({ sourceRecordPosition, value }: RecordOf<'VARIABLE'>): Author {
    if (sourceRecordPosition <= this.position) return UNKNOWN_AUTHOR;
    if (this.#bringer?.position !== sourceRecordPosition) {
      const command = this.#commands.get(sourceRecordPosition);
      if (command !== undefined && isCorrection(command)) return authorOf(this.tables, command);
      this.#bringer = command && this.#bringerOf(command);
    }
    const isWritten = this.#bringer?.values.get(value.name) === value.value;
    if (this.#bringer !== undefined && isWritten) return this.#bringer.author;
    return { actor: actorOf(this.tables, 'PROCESS'), job: null };
  }

  /** Returns the author of all members of a document, or undefined if they have different ones. */
  ofDocument(document: DocumentCreated): Author | undefined {
    const { sourceRecordPosition, value } = document;
    const command = this.#commands.get(sourceRecordPosition);
    if (command !== undefined && String(documentsOf(command)) === value.value)
      return authorOf(this.tables, command);
    const [first, ...others] = expandDocument(document).map((member) => this.of(member));
    return others.every(({ actor, job }) => actor === first?.actor && job === first.job) ? first : undefined;
  }

  /**
   * Remembers the variables that were submitted with a user task, taking them from its COMPLETED event. This is needed if the
   * task has listeners: the variables are then written during the last listener's command, which does not contain them.
   */
  #noteCompletion({ key, value, sourceRecordPosition: position }: RecordOf<'USER_TASK'>): void {
    if (this.#commands.has(position)) return;
    const author = { actor: actorOf(this.tables, 'PROCESS'), job: key };
    this.#bringer = { position, author, values: new Map(documentEntries(value.variables)) };
  }

  #forgetBefore(processedPosition: number): void {
    this.#firstPosition = Infinity;
    for (const position of this.#commands.keys()) {
      if (position >= processedPosition) {
        this.#firstPosition = position;
        break;
      }
      this.#commands.delete(position);
    }
  }

  #bringerOf(command: AnyRecord): Bringer {
    const { position } = command;
    const values = new Map<string, string>();
    for (const document of documentsOf(command)) {
      for (const [name, value] of documentEntries(document)) values.set(name, value);
    }
    return { position, values, author: authorOf(this.tables, command) };
  }
}

/**
 * Whether the command is a correction of variables, or a similar update in which the engine computes the written values instead
 * of taking them from the command.
 */
function isCorrection(command: AnyRecord | undefined): boolean {
  return (
    command?.valueType === 'VARIABLE_DOCUMENT' &&
    (command.intent === 'CORRECT' || command.value.keepsMaskedValues || command.value.reportsResult)
  );
}

function documentsOf({ valueType, value }: AnyRecord): readonly JsonDocument[] {
  if (valueType === 'PROCESS_INSTANCE_MODIFICATION') {
    return value.activateInstructions.flatMap(({ variableInstructions }) =>
      variableInstructions.map(({ variables }) => variables),
    );
  }
  // Check that `variables` is a string, which means a JSON document. In a JOB_BATCH record, the field is a list of variable
  // names.
  const isDocument = 'variables' in value && typeof value.variables === 'string';
  return isDocument && value.variables !== EMPTY_DOCUMENT ? [value.variables] : [];
}

function authorOf(tables: Tables, command: AnyRecord): Author {
  const { valueType, value, key } = command;
  switch (valueType) {
    case 'JOB': {
      const worker = tables.jobs.find(key)?.worker ?? '';
      // If a signed-in user sent the job command, the author is that user, and not the worker that activated the job.
      const isWorker = worker !== '' && command.sender?.kind !== 'user';
      return { actor: isWorker ? actorOf(tables, 'WORKER', worker) : senderOf(tables, command), job: key };
    }
    case 'USER_TASK':
      return { actor: senderOf(tables, command), job: key };
    case 'MESSAGE':
      return { actor: actorOf(tables, 'MESSAGE', value.name), job: null };
    case 'PROCESS_MESSAGE_SUBSCRIPTION':
      return { actor: actorOf(tables, 'MESSAGE', value.messageName), job: null };
    case 'SIGNAL':
      return { actor: actorOf(tables, 'SIGNAL', value.signalName), job: null };
    default:
      return { actor: senderOf(tables, command), job: null };
  }
}

/** Returns the id of a command's sender in the table `actors`. An unauthenticated sender is stored as a client without a name. */
export function senderOf(tables: Tables, { sender }: Pick<AnyRecord, 'sender'>): number {
  return actorOf(tables, sender?.kind === 'user' ? 'USER' : 'CLIENT', sender?.name);
}

function actorOf(tables: Tables, kind: ActorKind, name = ''): number {
  return tables.actors.idOf(ACTOR_KINDS.indexOf(kind), name);
}
