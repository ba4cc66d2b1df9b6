/** An expression may take the assignee and the candidates of a user task from variables. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const USER_TASK_MASKING: MaskingOf<'user-tasks'> = {
  maskRows: maskByInstance,
  searchedTexts: ['assignee', 'candidateUser', 'candidateGroup'],
  unsortable: [],
};
