/** Every limit of the BPMN package, with the message that is reported when it is reached. */

export const BPMN_LIMITS = {
  /** The maximum length of a constant expression that is evaluated to find model warnings. */
  maxJudgedConstantLength: 1_000,
  /**
   * The check for warnings evaluates constant expressions. This is its budget of evaluation steps per character of an expression.
   */
  constantStepsPerCharacter: 100,
  /** The longest FEEL text that the mappings of one element may generate. Nested output targets double the text at each level. */
  maxMappingLength: 1_000_000,
  /** The most names in the target of a mapping. For example, `a.b.c` has three. */
  maxTargetDepth: 100,
  /** The most years in a timer's period. The period's other parts are limited to the equivalent length. */
  maxTimerYears: 50_000,
  /** The number of years that a cron timer looks ahead for its next execution. */
  maxCronYears: 100,
  /** The maximum length of a cron expression. */
  maxCronLength: 1_000,
  /** The maximum length of a static (non-FEEL) text that is parsed as a number. */
  maxStaticNumberLength: 1_000,
  /** The maximum number of elements on a path that is followed in the search for loops without a wait state. */
  maxPathLength: 5_000,
  /**
   * The cost of visiting one element in the search for loops without a wait state. It is charged to the deployment's work budget
   * (`ReadMeter`) as this many lookups.
   */
  lookupsPerVisit: 50,
  /**
   * The extra evaluation steps that each built-in function call or decimal calculation costs while a model is checked for
   * deployment.
   */
  evaluationSurcharge: 100,
  /**
   * The search for a cron expression's next run is charged to the evaluation budget. Each day that it examines costs one step for
   * every this many characters of the expression.
   */
  cronCharactersPerStep: 16,
  /** The most elements that the warning about an incomplete diagram names. Further elements are only counted. */
  maxNamedUndrawnElements: 5,
  /** The maximum number of elements with an id in a BPMN file for which automatic layout is done. */
  maxLayoutElements: 10_000,
  /** The most comparisons of routes with obstacles in one diagram. After that, the remaining edges ignore obstacles. */
  maxLayoutComparisons: 10_000_000,
} as const;

export const BPMN_LIMIT_MESSAGES = {
  mappingLength: `The variable mappings of an element are longer than ${BPMN_LIMITS.maxMappingLength} characters in all.`,
  targetDepth: `Expected a target of at most ${BPMN_LIMITS.maxTargetDepth} nested names, but it has more.`,
  layoutElements: `The file has more than ${BPMN_LIMITS.maxLayoutElements} elements, which is too many to lay out.`,
  cronLength: `Cron expression is longer than ${BPMN_LIMITS.maxCronLength} characters`,
} as const;

/** The most characters in a business id. A model or a command with a longer one is rejected (spec 30 §7.2). */
export const MAX_BUSINESS_ID_CHARACTERS = 256;

/** Limits of the data-flow analysis. Beyond them, a type is unknown and no mistake is reported. */
export const DATA_FLOW_LIMITS = {
  /**
   * The maximum number of analysis steps for all files together. Visiting one node of an expression or one field of a type costs
   * one step. Recording a read or write of a variable costs several.
   */
  maxSteps: 5_000_000,
  /** The deepest nesting of expressions, including those of variables that are computed from each other. */
  maxInferenceDepth: 300,
  /** The longest chain of call activities through which a variable is followed. */
  maxCallDepth: 100,
  /** The most elements of a path, or possible values of a variable, that a message lists. */
  maxListedNames: 12,
  /** The most fields and strings in one inferred type. */
  maxShapeSize: 10_000,
  /** The deepest nesting of one inferred type. */
  maxShapeDepth: 20,
  /** The longest name for which similar names are searched. */
  maxComparedNameLength: 64,
  /** The index that finds misspelt names groups similar names under one key. This is the maximum size of such a group. */
  maxNamesPerKey: 8,
  /**
   * The most combinations of values that one search tries, to prove that a flow is never taken or that two conditions overlap.
   */
  maxProofCases: 20_000,
  /** The most warnings about overlapping conditions at one gateway. The same limit applies to notes. */
  maxOverlapsPerGateway: 10,
  /**
   * The maximum length of a list or string in a generated example value, which is built to satisfy a condition such as
   * `count(items) > 100`.
   */
  maxExampleItems: 10_001,
  /** The most characters of an example or a suggested condition that a message shows. */
  maxQuotedLength: 1_000,
  /** The most rules of a decision table that one message names. */
  maxNamedRules: 5,
} as const;

/**
 * When a paused daily or monthly timer cycle resumes, it steps through its missed runs to find the next one. This is the maximum
 * number of steps. If more runs were missed, the next run is one interval after the resumption.
 */
export const MAX_SKIPPED_CALENDAR_RUNS = 4_000;
