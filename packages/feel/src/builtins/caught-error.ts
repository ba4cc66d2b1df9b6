/**
 * `caught error` returns the BPMN error that an error event has caught (spec 11 §11.11.4). Only the engine knows that error, so
 * it supplies its own definition as a host function. Everywhere else a call returns null with a warning.
 */
import { FeelError } from '../values/error.js';
import { builtin, type Builtin } from './builtin.js';

export const CAUGHT_ERROR = 'caught error';

export const CAUGHT_ERROR_FUNCTION: Builtin = builtin(
  CAUGHT_ERROR,
  [],
  () => new FeelError('it has a value only in the output mappings of an event that has caught a BPMN error'),
);
