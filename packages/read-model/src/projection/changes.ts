/** Which instances and definitions were touched since the last time somebody asked. */
import { keyToText, type Key } from '@grevy/protocol';
import { MAX_NAMED_CHANGES } from '../limits.js';
import type { Change } from '../progress.js';

export class Changes {
  #instances = new Set<number>();
  #definitions = new Set<number>();
  /** Whether an instance was touched whose definition nobody knows. */
  #hasUnknownDefinition = false;
  #isAllTouched = false;
  /** Most records are about the definition of the one before. */
  #lastDefinition = 0;

  /** @param definition of the instance; undefined if it is not known */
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
