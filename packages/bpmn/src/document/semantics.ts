/**
 * Semantics levels, which version the meaning of a model's XML (ADR 119).
 *
 * Deployed definitions are read again at every start, and an upgrade must not change what their running instances do. So each
 * definition is stored with a level, and features of higher levels stay ignored in it.
 */

export const SEMANTICS_LEVELS = {
  /** At this level, a model is executed as in Zeebe 8.3. It also applies to definitions that were stored without a level. */
  ZEEBE_8_3: 1,
  CAMUNDA_8_9: 2,
  CAMUNDA_8_10: 3,
} as const;

export const LATEST_SEMANTICS_LEVEL: number = Math.max(...Object.values(SEMANTICS_LEVELS));

/** A feature of a model that lower semantics levels ignore, reject or interpret differently. */
export interface ModelFeature {
  /** The feature's name for use inside a sentence, in the plural, such as 'execution listeners'. */
  readonly name: string;
  readonly level: number;
}

export function featureOf8_9(name: string): ModelFeature {
  return { name, level: SEMANTICS_LEVELS.CAMUNDA_8_9 };
}

export function featureOf8_10(name: string): ModelFeature {
  return { name, level: SEMANTICS_LEVELS.CAMUNDA_8_10 };
}

/**
 * The feature `zeebe:publishMessage`. Its validation rules apply only if the feature is enabled. A definition that was deployed
 * before the feature existed ignores the extension, and must stay valid even if it breaks those rules.
 */
export const MESSAGE_PUBLICATION = featureOf8_9('messages that zeebe:publishMessage publishes');

const NATIVE_USER_TASKS = featureOf8_9('native user tasks');

/**
 * The semantics level with which a BPMN file is read, which decides which newer features are executed. It also collects the
 * features that the file uses.
 */
export class Semantics {
  readonly #found = new Set<ModelFeature>();
  #hasDeclinedUserTasks = false;

  /**
   * Creates the semantics for reading one file at the given level.
   * @param runsUserTasksAsJobs whether `zeebe:userTask` is ignored at every level (spec 31 §9)
   */
  constructor(
    private readonly level: number = LATEST_SEMANTICS_LEVEL,
    readonly runsUserTasksAsJobs = false,
  ) {}

  /**
   * Records that the file uses a feature, and returns whether the file's semantics level is high enough to execute it. Every
   * feature must go through this method, because `requiredLevel` is computed from the recorded features.
   */
  enables(feature: ModelFeature): boolean {
    this.#found.add(feature);
    return feature.level <= this.level;
  }

  /**
   * Whether a task with `zeebe:userTask` is executed as a native user task. Like `enables`, it records the use of the feature.
   */
  enablesNativeUserTask(): boolean {
    this.#hasDeclinedUserTasks ||= this.runsUserTasksAsJobs;
    return !this.runsUserTasksAsJobs && this.enables(NATIVE_USER_TASKS);
  }

  /** Whether the file has tasks with `zeebe:userTask` that run as jobs because of `runsUserTasksAsJobs`. */
  get hasDeclinedUserTasks(): boolean {
    return this.#hasDeclinedUserTasks;
  }

  get executedFeatures(): readonly ModelFeature[] {
    return [...this.#found].filter(({ level }) => level <= this.level);
  }

  get ignoredFeatures(): readonly ModelFeature[] {
    return [...this.#found].filter(({ level }) => level > this.level);
  }

  /** The lowest semantics level that supports all features that are executed in this file. */
  get requiredLevel(): number {
    return Math.max(SEMANTICS_LEVELS.ZEEBE_8_3, ...this.executedFeatures.map(({ level }) => level));
  }
}
