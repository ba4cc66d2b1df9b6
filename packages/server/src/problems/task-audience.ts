/** Whether a user task is in the inbox of a known person, and if not, why and who may have been meant. */
import { similarNames } from '@grevy/bpmn/similar-names';
import { checksPermissions, type PeopleDirectory, type PersonType } from '@grevy/gateway';
import type { Access } from '@grevy/protocol';
import { HIDDEN_TEXT } from '@grevy/read-model';
import { type AddressedTask, TaskReaders } from '@grevy/rest';
import type { ProblemSources } from './problem-check.js';

type Addressee = readonly [type: PersonType, id: string];

/** A list of candidates may be long. */
const EXPLAINED_ADDRESSEES = 3;

/** An assigned task has left the inboxes of its candidates. */
export function addresseesOf({
  assignee,
  candidateGroups,
  candidateUsers,
}: AddressedTask): readonly Addressee[] {
  if (assignee !== null) return [['USER', assignee]];
  return [
    ...candidateGroups.map((id): Addressee => ['GROUP', id]),
    ...candidateUsers.map((id): Addressee => ['USER', id]),
  ];
}

export class TaskAudience {
  static readonly #byDirectory = new WeakMap<PeopleDirectory, TaskAudience>();

  readonly #readers: TaskReaders;
  /** With a provider, a user who only has a role is not known: the role may have been given to a wrong name too. */
  readonly #known: Readonly<Record<PersonType, ReadonlySet<string>>>;
  /** By what a model may have instead of the ID, in lower case: a name, an address or its local part. */
  readonly #idsByAlias = { USER: new Map<string, string>(), GROUP: new Map<string, string>() };

  static async of({ people, settings }: ProblemSources['gateway']): Promise<TaskAudience> {
    const directory = await people.current();
    const audience =
      this.#byDirectory.get(directory) ??
      new TaskAudience(directory, checksPermissions(settings.authentication));
    this.#byDirectory.set(directory, audience);
    return audience;
  }

  private constructor(
    private readonly directory: PeopleDirectory,
    hasPermissions: boolean,
  ) {
    this.#readers = new TaskReaders(directory, hasPermissions);
    const users = [...directory.ids('USER')].filter(
      (id) => directory.isComplete || directory.remembered.has(id),
    );
    this.#known = { USER: new Set(users), GROUP: directory.ids('GROUP') };
    for (const type of ['USER', 'GROUP'] as const) {
      for (const id of this.#known[type]) {
        const email = type === 'USER' ? directory.emailOf(id) : null;
        for (const alias of [id, directory.nameOf(type, id), email, email?.split('@')[0]])
          if (alias) this.#idsByAlias[type].set(alias.toLowerCase(), id);
      }
    }
  }

  /** False if only applications have ever signed in at the provider. These have their own users. */
  get hasPeople(): boolean {
    return this.directory.isComplete || this.directory.remembered.size > 0;
  }

  reaches(task: AddressedTask): boolean {
    return addresseesOf(task).some(([type, id]) => {
      for (const username of type === 'USER' ? [id] : this.#readers.membersOf(id))
        if (this.#known.USER.has(username) && this.#readers.canRead(username, task)) return true;
      return false;
    });
  }

  /** Whether the task may be for somebody who has yet to sign in. Similar usernames are common, so they prove no mistake. */
  mayReachNewcomer(task: AddressedTask): boolean {
    if (this.directory.isComplete) return false;
    return addresseesOf(task).some(([type, id]) => {
      if (type === 'USER')
        return !this.directory.remembered.has(id) && !this.#idsByAlias.USER.has(id.toLowerCase());
      if (this.#known.GROUP.has(id)) return !this.#hasKnownMember(id);
      return (
        !this.#idsByAlias.GROUP.has(id.toLowerCase()) &&
        !similarNames(id, this.#known.GROUP).some(({ isTypo }) => isTypo)
      );
    });
  }

  /**
   * Undefined if the task has been repaired meanwhile.
   * @param task after masking, so that no suggestion gives away a masked name
   */
  explain(task: AddressedTask, reader: Access): string | undefined {
    const addressees = addresseesOf(task).filter(([, id]) => !id.includes(HIDDEN_TEXT));
    if (addressees.length === 0 || this.reaches(task)) return undefined;
    const isVisible = this.directory.visibilityFor(reader, []);
    const sentences = addressees.slice(0, EXPLAINED_ADDRESSEES).map(([type, id]) => {
      const meant = this.#nearMatches([type, id], task).find((each) => isVisible(type, each));
      const fault = this.#faultOf([type, id], task);
      if (meant === undefined) return fault;
      const name = this.directory.nameOf(type, meant) ?? meant;
      return `${fault} Did you mean ‘${meant}’${name === meant ? '' : ` (${name})`}?`;
    });
    return sentences.join(' ');
  }

  /** The words do not give away who exists in other tenants. */
  #faultOf([type, id]: Addressee, { tenantId }: AddressedTask): string {
    const hasTenant = (username: string) => this.directory.hasTenant(['USER', username], tenantId);
    const isKnown = (username: string) => this.#known.USER.has(username) && hasTenant(username);
    if (type === 'GROUP') {
      return [...this.#readers.membersOf(id)].some(isKnown)
        ? `No member of the group ‘${id}’ may read the task. The role ‘clerk’ allows it.`
        : `Nobody is known to be in the group ‘${id}’.`;
    }
    const name = this.directory.nameOf(type, id) ?? id;
    if (this.directory.hasLeft(id) && hasTenant(id)) return `The user ‘${name}’ has left.`;
    return isKnown(id)
      ? `The user ‘${name}’ may not read the task. The role ‘clerk’ allows it.`
      : `No known user has the username ‘${id}’.`;
  }

  /** Only those who would see the task. */
  #nearMatches([type, id]: Addressee, task: AddressedTask): readonly string[] {
    const similar = similarNames(id, this.#known[type]).map(({ name }) => name);
    return [this.#idsByAlias[type].get(id.toLowerCase()) ?? [], similar]
      .flat()
      .filter(
        (each) =>
          each !== id &&
          this.reaches({ ...task, ...(type === 'USER' ? { assignee: each } : { candidateGroups: [each] }) }),
      );
  }

  #hasKnownMember(groupId: string): boolean {
    return [...this.#readers.membersOf(groupId)].some((username) => this.#known.USER.has(username));
  }
}
