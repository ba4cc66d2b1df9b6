/** Masks user tasks, whose assignee and candidates may have been computed from variables. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const USER_TASK_MASKING: MaskingOf<'user-tasks'> = {
  maskRows: maskByInstance,
  searchedTexts: ['assignee', 'candidateUser', 'candidateGroup'],
  // A filter on an exact assignee or candidate still matches, even if the model took that value from a masked variable. Otherwise
  // people could not find their own tasks.
  findsExactTexts: true,
  unsortable: [],
};
