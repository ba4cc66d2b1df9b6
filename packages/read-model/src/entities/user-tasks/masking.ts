/** Masks user tasks, whose assignee and candidates may have been computed from variables. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const USER_TASK_MASKING: MaskingOf<'user-tasks'> = {
  maskRows: maskByInstance,
  searchedTexts: ['assignee', 'candidateUser', 'candidateGroup'],
  // People must be able to find their tasks by their name and their groups, even if the model took these from masked variables.
  findsExactTexts: true,
  unsortable: [],
};
