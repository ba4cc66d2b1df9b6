/** Projects the event that creates all first variables of a process instance, and stores them together as far as they fit. */
import {
  type DocumentCreated,
  documentMembers,
  expandDocument,
  memberValue,
  type RecordOf,
} from '@grevy/protocol';
import { MAX_MEMBER_LENGTH, MEMBERS_PER_DOCUMENT } from '../../limits.js';
import type { Tables } from '../../projection/tables.js';
import { UNSORTABLE_CHARACTER } from '../../storage/variables/page-entries.js';
import { TYPE_FIELD } from '../document-references/references.js';
import type { Author } from './authors.js';

/**
 * Stores the members of a document, and returns the CREATED events of those that need a row of their own.
 * @param author the author of all members, or undefined if they have different ones
 */
export function applyDocument(
  tables: Tables,
  event: DocumentCreated,
  author: Author | undefined,
): readonly RecordOf<'VARIABLE'>[] {
  const { key, position, timestamp: changedMs, value } = event;
  const { processInstanceKey: instance, value: document } = value;
  const isPlain = author?.job === null && author.writer === null && value.scopeKey === instance;
  if (!isPlain || !tables.documents.mayAdd(key) || tables.variables.find(key) !== undefined)
    return expandDocument(event);
  tables.changes.touch(instance, value.processDefinitionKey);
  const members = documentMembers(document);
  const areAllOrdinary = isOrdinary(document);
  const leftOut = new Set<number>();
  for (let first = 0; first < members.names.length; first += MEMBERS_PER_DOCUMENT) {
    const names: (number | null)[] = [];
    const texts: (string | null)[] = [];
    members.names.slice(first, first + MEMBERS_PER_DOCUMENT).forEach((name, index) => {
      const text = memberValue(document, members, first + index);
      const fits = text.length <= MAX_MEMBER_LENGTH && (areAllOrdinary || isOrdinary(text));
      if (!fits) leftOut.add(first + index);
      // The name gets its id in any case, so that the order of the ids does not depend on how the variables are stored.
      const id = tables.names.idOf(name);
      names.push(fits ? id : null);
      texts.push(fits ? text : null);
    });
    const { actor } = author;
    tables.documents.add({
      key: key + first,
      instance,
      changedMs,
      since: position + first,
      actor,
      names,
      texts,
    });
  }
  return leftOut.size === 0 ? [] : expandDocument(event).filter((_, index) => leftOut.has(index));
}

/** Whether the index of members can sort a JSON text, and the text refers to no uploaded document. */
function isOrdinary(json: string): boolean {
  return !UNSORTABLE_CHARACTER.test(json) && !json.includes(TYPE_FIELD);
}
