/**
 * `caught error` gives the BPMN error that an error event has caught (spec 11 §11.11.4). Only an engine knows that error, so the
 * engine supplies its own definition as a function of the host. Everywhere else a call gives null and says why.
 */
import { FeelError } from '../values/error.js';
import { builtin, type Builtin } from './builtin.js';

export const CAUGHT_ERROR = 'caught error';

export const CAUGHT_ERROR_FUNCTION: Builtin = builtin(
  CAUGHT_ERROR,
  [],
  () => new FeelError('it has a value only in the output mappings of an event that has caught a BPMN error'),
);
