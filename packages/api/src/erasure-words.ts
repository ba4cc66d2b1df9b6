/** Formats the description of an erasure of history, for the API, the command line and the monitor. */
import type { ErasurePreview, SkippedInstance } from './grevy/erasure.js';
import { formatUnknownKind } from './unknown-kind.js';

type Counted = (count: number, noun: string) => string;

export function formatErased(
  { cases, calledInstances, messages, documents }: ErasurePreview['erased'],
  counted: Counted,
): string {
  return `${counted(cases, 'case')} with ${counted(calledInstances, 'called instance')}, ${counted(messages, 'message')} and ${counted(documents, 'document')}`;
}

/** Returns one sentence for each kind of data that an erasure would leave in place. */
export function formatRemains(preview: ErasurePreview, counted: Counted): readonly string[] {
  const { kept, skipped } = preview;
  const remains = [
    [kept.sharedMessages, 'message', 'that another case has also received'],
    [kept.waitingMessages, 'waiting message', 'that another case may need'],
    [kept.documents, 'document', 'that something else refers to or owns'],
  ] as const;
  const examples = new Map(skipped.map((each) => [each.reason, each]));
  return [
    ...formatLinked(preview, counted),
    ...remains.flatMap(([count, noun, why]) => (count === 0 ? [] : `Keeps ${counted(count, noun)} ${why}.`)),
    ...[...examples.values()].map((example) => {
      const count = skipped.filter(({ reason }) => reason === example.reason).length;
      return `Skips ${counted(count, 'case')}${count > 1 ? ', for example' : ''}: ${formatSkipped(example)}`;
    }),
  ];
}

/**
 * Describes the instances that are not erased although they have copies of the erased data. They have those copies because a
 * restart links them to an erased instance.
 */
export function formatLinked(
  { linked }: Pick<ErasurePreview, 'linked'>,
  counted: Counted,
): readonly string[] {
  if (linked.length === 0) return [];
  const keysOf = (instances: typeof linked) => instances.map((each) => each.processInstanceKey).join();
  const running = keysOf(linked.filter(({ isRunning }) => isRunning));
  const cancel = running && `Cancel what still runs with "grevy cancel key:${running}". `;
  return [
    `Keeps ${counted(linked.length, 'instance')} with copies of the data, linked by a restart. ` +
      `${cancel}Erase the copies with "grevy erase key:${keysOf(linked)}".`,
  ];
}

export function formatSkipped({
  processInstanceKey: key,
  rootProcessInstanceKey,
  reason,
}: SkippedInstance): string {
  switch (reason) {
    case 'RUNNING':
      return `The case of instance ${key} is still running. Cancel it first.`;
    case 'CALLED':
      return `Instance ${key} was called by another. Erase its root instance ${rootProcessInstanceKey}.`;
    case 'FORBIDDEN':
      return `You lack the permission DELETE_PROCESS_INSTANCE on a process in the case of instance ${key}.`;
    default:
      return `The case of instance ${key} cannot be erased: ${formatUnknownKind(reason)}.`;
  }
}
