/** The kinds of findings of the engine, each with its remedy (spec 37 §6). */
import { keyToText, type ImportFinding, type Key } from '@grevy/protocol';
import { MAX_ERROR_MESSAGE_CHARACTERS, MAX_IMPORT_FINDINGS } from '../limits.js';

const READ_AGAIN = 'Read the source again. If the finding stays, skip this and finish it in the source.';

const KINDS = {
  'not-at-rest': [
    'rejected',
    'Resume the source for a moment, pause it and read it again. If the instance is stuck in the source, repair or cancel it there.',
  ],
  'suspended-step': ['rejected', 'Resume the instance in the source, and read the source again.'],
  'banned-instance': ['rejected', 'Skip the instance, and start a new one in its place.'],
  'inconsistent-entry': ['rejected', READ_AGAIN],
  'broken-call-link': ['rejected', READ_AGAIN],
  'model-mismatch': ['rejected', READ_AGAIN],
  'unknown-definition': [
    'rejected',
    'Import the process definition first. If Grevy rejects its model, migrate the instance in the source to a version that Grevy accepts.',
  ],
  'rejected-model': [
    'rejected',
    'Deploy a corrected model in the source, and migrate the instances of this version to it.',
  ],
  'missing-cluster-variable': [
    'rejected',
    'Create the cluster variable in the source with the value that it had at the deployment, and read a source that shows cluster variables.',
  ],
  'user-task-kind': [
    'rejected',
    'Start the target with the setting grevy.userTasks.runAsJobs as the source has treated these tasks, or complete the task in the source.',
  ],
  'invalid-key': ['rejected', READ_AGAIN],
  'key-taken': ['rejected', 'Two entries of the bundle have one key. Read the source again.'],
  'conflicting-content': ['rejected', 'Abort the import, and apply one bundle from its beginning.'],
  'missing-part': ['rejected', 'Send the parts of the hierarchy again, from the first one on.'],
  'too-large': [
    'rejected',
    'Raise the maximum message size of the target, or make the value smaller in the source.',
  ],
  'call-depth': [
    'rejected',
    'Raise the setting zeebe.broker.experimental.engine.maxProcessDepth of the target.',
  ],
  'routing-differs': [
    'rejected',
    'Give the target as many partitions as the source had at its first start. You can add more after the import.',
  ],
  'missing-subscription': [
    'derived',
    'Check in the source whether the element waits for this event. If you accept the finding, the element does not react to the event.',
  ],
  'changed-input-collection': [
    'derived',
    'Restore the variables of the collection in the source. If you accept the finding, the activity goes on with the collection as it is now.',
  ],
} as const satisfies Readonly<Record<string, readonly [ImportFinding['verdict'], string]>>;

export type FindingKind = keyof typeof KINDS;

export function importFinding(kind: FindingKind, reason: string): ImportFinding {
  const [verdict, remedy] = KINDS[kind];
  return { kind, verdict, reason, remedy };
}

/** Collects the findings about one hierarchy, resource or message. */
export class Findings {
  readonly #rejections: ImportFinding[] = [];
  readonly #derived: ImportFinding[] = [];

  get isRejected(): boolean {
    return this.#rejections.length > 0;
  }

  get all(): readonly ImportFinding[] {
    return [...this.#rejections, ...this.#derived];
  }

  /**
   * Adds a finding.
   * @param subject the beginning of its message, such as `The job`
   */
  add(kind: FindingKind, subject: string, key: Key, problem: string): void {
    const isRejection = KINDS[kind][0] === 'rejected';
    const list = isRejection ? this.#rejections : this.#derived;
    // Even beyond the limit, the first finding of each kind is kept, because users accept findings by kind.
    if (list.length >= MAX_IMPORT_FINDINGS && list.some((finding) => finding.kind === kind)) return;
    list.push(
      importFinding(kind, `${subject} ${keyToText(key)} ${problem.slice(0, MAX_ERROR_MESSAGE_CHARACTERS)}.`),
    );
  }
}
