/** The result of `grevy replay --all`, as its terminal output, its JSON and its page show it (spec 37 §6). */

export interface ShadowReport {
  readonly total: ShadowCounts;
  /**
   * The results for each process, with the processes that have differences first. A called instance is counted under the process
   * of its root instance.
   */
  readonly processes: readonly ShadowProcess[];
  /** The kinds of data that the records lack, each with a remedy. */
  readonly findings: readonly { readonly kind: string; readonly reason: string; readonly remedy: string }[];
  /** The assumptions that the run has made. */
  readonly notes: readonly string[];
  /** The XML of the definitions that have a difference, by their keys. */
  readonly diagrams: Readonly<Record<string, string>>;
}

/** The number of instances by outcome. `alike`, `different`, `notRepeated` and `incomplete` add up to all instances. */
export interface ShadowCounts {
  readonly alike: number;
  readonly different: number;
  readonly notRepeated: number;
  /** Instances that began before the oldest record. */
  readonly incomplete: number;
  /** The number of `alike` instances that have not ended, and so match only up to now. */
  readonly running: number;
  /**
   * The number of matching instances in which the replay reused a recorded result of a non-deterministic function, such as
   * `now()` or `uuid()`.
   */
  readonly withRecordedResults: number;
}

export interface ShadowProcess extends ShadowCounts {
  readonly processId: string;
  readonly tenantId: string;
  /** The causes of differences, most frequent first. `obstacles` has the same order. */
  readonly causes: readonly DifferenceCause[];
  readonly obstacles: readonly ShadowObstacle[];
  readonly notCompared: readonly UncomparedPart[];
}

/** A part of otherwise matching instances that could not be compared, such as a variable's field that holds a `uuid()`. */
export interface UncomparedPart {
  /** The id of the element's process, which may be a called process. */
  readonly processId: string;
  readonly elementId: string;
  readonly subject: string;
  readonly reason: string;
  /** The number of affected instances. */
  readonly count: number;
}

/** Instances whose first difference is of the same kind, at the same element. */
export interface DifferenceCause {
  /** A description of the difference, without values. */
  readonly summary: string;
  /** The id of the element's process, which may be a called process. */
  readonly processId: string;
  readonly elementId: string;
  readonly count: number;
  readonly examples: readonly DifferenceExample[];
}

export interface DifferenceExample {
  readonly processInstanceKey: string;
  readonly processDefinitionKey: string;
  readonly version: number;
  /** The time as an ISO 8601 string. */
  readonly time: string;
  /** A description of what the recorded instance did. `replayed` says what Grevy did instead. */
  readonly recorded: string;
  readonly replayed: string;
  /** The elements and sequence flows that both the recorded and the replayed instance passed before the difference. */
  readonly sharedPath: readonly string[];
  /** The element or sequence flow that only the recorded instance enters next. */
  readonly recordedNextId?: string | undefined;
  readonly replayedNextId?: string | undefined;
}

/** Why instances cannot be repeated. */
export interface ShadowObstacle {
  readonly reason: string;
  readonly count: number;
  readonly processInstanceKeys: readonly string[];
}
