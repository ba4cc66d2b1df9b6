/**
 * Collects the reasons why a restart is refused, and how the new instance will differ from the original. No message quotes a
 * variable's value.
 */
import type { RestartDifference, RestartRefusal, SourceVariables } from '@grevy/api';
import { documentFromEntries, type JsonDocument, type JsonText } from '@grevy/protocol';

export class Findings {
  readonly #differences = new Map<string, RestartDifference>();
  readonly #refusals = new Map<string, RestartRefusal>();

  /**
   * The differences between the original and the restarted instance. Listeners that ran during the cancellation are listed first,
   * because somebody may have to undo their work.
   */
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

  /** Converts variables into a document, and refuses the restart if the history has only a truncated value for one of them. */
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
  // The cast is safe, because the history stores the JSON text from the records.
  return documentFromEntries(
    variables.flatMap(([name, value]) => (value === null ? [] : [[name, value as JsonText] as const])),
  );
}
