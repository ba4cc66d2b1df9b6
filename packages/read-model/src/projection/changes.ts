/** Collects the instances and definitions that have changed since the changes were last taken. */
import { keyToText, type Key } from '@grevy/protocol';
import { MAX_NAMED_CHANGES } from '../limits.js';
import type { Change } from '../progress.js';

export class Changes {
  #instances = new Set<number>();
  #definitions = new Set<number>();
  /** Whether a process instance with an unknown process definition key has changed. */
  #hasUnknownDefinition = false;
  #isAllTouched = false;
  /** The definition that was added last. Most records concern the same definition as the previous record. */
  #lastDefinition = 0;

  /**
   * Records a change of a process instance.
   * @param definition the key of the instance's definition, or undefined if it is unknown
   */
  touch(processInstanceKey: number, definition: number | undefined): void {
    if (processInstanceKey > 0 && this.#instances.size <= MAX_NAMED_CHANGES)
      this.#instances.add(processInstanceKey);
    if (definition === undefined || definition <= 0) this.#hasUnknownDefinition ||= processInstanceKey > 0;
    else if (definition !== this.#lastDefinition && this.#definitions.size <= MAX_NAMED_CHANGES) {
      this.#definitions.add(definition);
      this.#lastDefinition = definition;
    }
  }

  touchAll(): void {
    this.#isAllTouched = true;
    this.#hasUnknownDefinition = true;
  }

  take(): Change {
    const change = {
      processInstanceKeys: named(this.#instances),
      processDefinitionKeys: named(this.#definitions),
      hasAllDefinitions: !this.#hasUnknownDefinition && this.#definitions.size <= MAX_NAMED_CHANGES,
      isIncomplete:
        this.#isAllTouched ||
        this.#instances.size > MAX_NAMED_CHANGES ||
        this.#definitions.size > MAX_NAMED_CHANGES,
    };
    this.#instances = new Set();
    this.#definitions = new Set();
    this.#lastDefinition = 0;
    this.#hasUnknownDefinition = false;
    this.#isAllTouched = false;
    return change;
  }
}

function named(keys: ReadonlySet<number>): readonly string[] {
  return [...keys].slice(0, MAX_NAMED_CHANGES).map((key) => keyToText(key as Key));
}
