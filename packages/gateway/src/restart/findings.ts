/** Collects what a restart cannot do, and how the new instance will differ from its source. No message quotes a value. */
import type { RestartDifference, RestartRefusal, SourceVariables } from '@grevy/api';
import { documentFromEntries, type JsonDocument, type JsonText } from '@grevy/protocol';

export class Findings {
  readonly #differences = new Map<string, RestartDifference>();
  readonly #refusals = new Map<string, RestartRefusal>();

  /** The listeners of the cancellation come first, because somebody may have to undo their work. */
  get differences(): readonly RestartDifference[] {
    const rank = ({ kind }: RestartDifference) => Number(kind !== 'LISTENER_RAN');
    return [...this.#differences.values()].sort((one, other) => rank(one) - rank(other));
  }

  get refusals(): readonly RestartRefusal[] {
    return [...this.#refusals.values()];
  }

  differs(kind: RestartDifference['kind'], elementId: string | null, message: string): void {
    this.#differences.set(message, { kind, elementId, message });
  }

  refuse(kind: RestartRefusal['kind'], elementId: string | null, message: string): void {
    this.#refusals.set(message, { kind, elementId, message });
  }

  /** Refuses the restart if the history has lost the end of a value. */
  documentOf(variables: SourceVariables): JsonDocument {
    for (const [name, value] of variables) {
      if (value === null)
        this.refuse(
          'INCOMPLETE_HISTORY',
          null,
          `The history has only the beginning of the value that '${name}' had then.`,
        );
    }
    return wholeValuesOf(variables);
  }
}

export function wholeValuesOf(variables: SourceVariables): JsonDocument {
  // The history stores the JSON text of the records.
  return documentFromEntries(
    variables.flatMap(([name, value]) => (value === null ? [] : [[name, value as JsonText] as const])),
  );
}
