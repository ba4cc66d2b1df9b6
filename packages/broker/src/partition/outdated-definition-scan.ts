/**
 * Finds the deployed definitions whose stored semantics ignore a part of their model (ADR 119), and logs one warning about them
 * after the start. Reading thousands of models takes long, so the scan runs in slices between the partition's turns.
 */
import { outdatedDefinitions, type EngineState, type OutdatedDefinition } from '@grevy/engine';
import { DEFAULT_TENANT_ID, type Runtime, type Timer } from '@grevy/protocol';
import { DEFINITION_SCAN_PAUSE_MS, MAX_NAMED_OUTDATED_DEFINITIONS, TURN_MS } from '../limits.js';

export class OutdatedDefinitionScan {
  readonly #steps: Iterator<readonly OutdatedDefinition[], void>;
  readonly #found: OutdatedDefinition[] = [];
  #timer: Timer | undefined;

  /**
   * Starts scanning the deployed definitions in the background.
   * @param warn is called once at the end of the scan, and only if outdated definitions were found or the scan has failed
   */
  constructor(
    state: EngineState,
    private readonly runtime: Runtime,
    private readonly warn: (message: string) => void,
  ) {
    this.#steps = outdatedDefinitions(state);
    this.#runSlice();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #runSlice(): void {
    const endMs = this.runtime.monotonicMs() + TURN_MS;
    try {
      for (let step = this.#steps.next(); step.done !== true; step = this.#steps.next()) {
        this.#found.push(...step.value);
        if (this.runtime.monotonicMs() < endMs) continue;
        this.#timer = this.runtime.after(DEFINITION_SCAN_PAUSE_MS, () => this.#runSlice());
        return;
      }
    } catch (error) {
      this.warn(`The deployed definitions could not be checked for ignored features: ${String(error)}`);
      return;
    }
    if (this.#found.length > 0) this.warn(warningOf(this.#found));
  }
}

function warningOf(definitions: readonly OutdatedDefinition[]): string {
  const names = definitions.slice(0, MAX_NAMED_OUTDATED_DEFINITIONS).map(formatDefinition);
  if (definitions.length > names.length) names.push(`and ${definitions.length - names.length} more`);
  return (
    `These definitions were deployed by an older release and keep its meaning: ${names.join('; ')}. ` +
    'Deploy their files again to get versions with the new meaning. Running instances keep the old one.'
  );
}

function formatDefinition({
  kind,
  id,
  version,
  tenantId,
  resourceName,
  ignoredFeatures,
}: OutdatedDefinition): string {
  const tenant = tenantId === DEFAULT_TENANT_ID ? '' : `, tenant ${tenantId}`;
  return `${kind} '${id}' (version ${version}, ${resourceName}${tenant}) ignores ${ignoredFeatures.join(', ')}`;
}
