/** Masks audit entries, whose description and assignee may contain the value of a variable. */
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';

export const AUDIT_LOG_MASKING: MaskingOf<'audit-logs'> = {
  maskRows: maskByInstance,
  searchedTexts: ['entityDescription', 'relatedEntityKey'],
  unsortable: [],
};
