// Turns a log of this version into that of an older release, which this version reads but can no longer write.
import { type AnyRecord, requiredFeatureLevel, VALUE_TYPES } from '@grevy/protocol';

/** Leaves out the records and fields that need a higher level, and what their commands have caused. Positions stay consecutive. */
export function olderLog(records: readonly AnyRecord[], featureLevel: number): AnyRecord[] {
  const positions = new Map([[-1, -1]]);
  const kept: AnyRecord[] = [];
  for (const record of records) {
    const value = olderValue(VALUE_TYPES[record.valueType].value, record.value, featureLevel);
    const sourceRecordPosition = positions.get(record.sourceRecordPosition);
    const older = { ...record, value, sourceRecordPosition, position: kept.length + 1 };
    if (sourceRecordPosition === undefined || requiredFeatureLevel(older) > featureLevel) continue;
    positions.set(record.position, older.position);
    kept.push(older);
  }
  return kept;
}

function olderValue(schema, value, featureLevel: number) {
  const ofKind = (kind, given) => {
    if (kind.name === 'object') return olderValue(kind.schema, given, featureLevel);
    return kind.name === 'list' ? given.map((item) => ofKind(kind.element, item)) : given;
  };
  const fields = schema.fields.filter(([, { since }]) => since.featureLevel <= featureLevel);
  return schema.create(
    Object.fromEntries(fields.map(([name, { kind }]) => [name, ofKind(kind, value[name])])),
  );
}
