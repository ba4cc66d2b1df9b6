/** An expression may take the assignee and the candidates of a user task from variables. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const USER_TASK_MASKING: MaskingOf<'user-tasks'> = {
  maskRows: maskByInstance,
  searchedTexts: ['assignee', 'candidateUser', 'candidateGroup'],
  // People find their tasks by their name and their groups, wherever the model has taken those from.
  findsExactTexts: true,
  unsortable: [],
};
