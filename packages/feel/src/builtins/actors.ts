/**
 * `started by` and `completed by` name the people who have acted in a process instance (spec 31 §11). Only the engine knows these
 * people, so it supplies its own definitions as host functions. Everywhere else a call returns null with a warning.
 */
import { FeelError } from '../values/error.js';
import { builtin, type Builtin } from './builtin.js';

export const STARTED_BY = 'started by';
export const COMPLETED_BY = 'completed by';

const outsideOfInstance = (): FeelError =>
  new FeelError('it has a value only in the expressions of a BPMN process instance');

export const ACTOR_FUNCTIONS: readonly Builtin[] = [
  builtin(STARTED_BY, [], outsideOfInstance),
  builtin(COMPLETED_BY, [], outsideOfInstance),
  builtin(COMPLETED_BY, ['elementId'], outsideOfInstance),
];
