/** Moves running instances and their history into Grevy (spec 37). */
export type * from './bundle/bundle-item.js';
export * from './bundle/bundle.js';
export type { DocumentReference, DocumentSource } from './bundle/document-references.js';
export { bundleInMemory } from './bundle/memory-bundle.js';
export { openBundle } from './bundle/open-bundle.js';
export { writeBundle, type WriteOptions } from './bundle/write-bundle.js';
export { openRecordSource, type RecordSourceOptions } from './records/open-records.js';
export {
  UnreadableSource,
  type RecordedPartition,
  type RecordSelection,
  type RecordSource,
} from './records/record-source.js';
export { SortedSpill, type SortedLine } from './records/sorted-spill.js';
