/**
 * `fromAi` marks a value that an AI agent supplies, and returns it. The other arguments describe the value to the agent and
 * are read from the syntax tree at deployment (spec 30 §12).
 */
import { builtin, type Builtin } from './builtin.js';

export const FROM_AI_PARAMETERS = ['value', 'description', 'type', 'schema', 'options'] as const;

/** The overloads of `fromAi`, one for each number of arguments, because all parameters but the first are optional. */
export const FROM_AI_FUNCTIONS: readonly Builtin[] = FROM_AI_PARAMETERS.map((_, index) =>
  builtin('fromAi', FROM_AI_PARAMETERS.slice(0, index + 1), ([value = null]) => value),
);
