// A search as the read model answers it: the page is found by one thread and decoded by another.
import type { Access } from '@grevy/protocol';
import type { Page, Query } from '../../read-model/src/query.js';
import type { Searchable } from '../../read-model/src/search/searchable.js';
import { decodePage } from '../../read-model/src/search/rows.js';
import { search as found } from '../../read-model/src/search/search.js';
import type { Database } from '../../read-model/src/storage/sqlite.js';

export function search(database: Database, entity: Searchable, query: Query, access: Access): Page {
  return decodePage(entity, found(database, entity, query, access));
}
