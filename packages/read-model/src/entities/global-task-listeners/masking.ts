/** The masking rule of global task listeners. Nothing needs to be masked, because they belong to no process instance. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const GLOBAL_LISTENER_MASKING: MaskingOf<'global-task-listeners'> = WITHOUT_VALUES;
