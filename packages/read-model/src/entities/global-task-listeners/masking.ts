/** A global task listener belongs to no process instance, so it repeats no variable. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const GLOBAL_LISTENER_MASKING: MaskingOf<'global-task-listeners'> = WITHOUT_VALUES;
