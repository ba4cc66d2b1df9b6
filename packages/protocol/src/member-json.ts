/**
 * Writes the exported JSON of the members of a document of variables (ADR 380). It is the JSON of the values that
 * `variablesOfDocument` returns, but it is copied from the document's bytes, which is much faster.
 */
import { JsonBytes } from './codec/json-bytes.js';
import { utf8Bytes } from './codec/text-encoding.js';
import { NO_JSON } from './json-text.js';
import { utf8Size } from './message-pack-size.js';
import type { RecordFormat } from './schema/since.js';
import { variable, type VariableValue } from './values/variable.js';
import { documentMembers } from './variable-documents.js';

const BEFORE_NAME = utf8Bytes('{"name":');
const BEFORE_VALUE = utf8Bytes(',"value":');
const BLANK_START = '{"name":"","value":""';

/** The UTF-8 of the current document, followed by the JSON of the fields that all its members share. */
const scratch = new JsonBytes();

/** Returns a function that appends the JSON of the next member. It is valid until this function is called again. */
export function memberJsonWriter(document: VariableValue, format: RecordFormat): (target: JsonBytes) => void {
  const text = document.value;
  const { starts, ends } = documentMembers(text);
  scratch.reset();
  scratch.writeText(text);
  const textBytes = scratch.length;
  scratch.writeText(variable.toJson({ ...document, value: NO_JSON }, format).slice(BLANK_START.length));
  const bytes = scratch.bytes();
  const shared = bytes.subarray(textBytes);
  const bytesBetween = (from = 0, to = 0) =>
    textBytes === text.length ? to - from : utf8Size(text.slice(from, to));
  let [index, nameStart] = [0, 1];
  return (target) => {
    const valueStart = nameStart + bytesBetween((ends[index - 1] ?? 0) + 1, starts[index]);
    const valueEnd = valueStart + bytesBetween(starts[index], ends[index]);
    target.write(BEFORE_NAME);
    target.copy(bytes, nameStart, valueStart - 1);
    target.write(BEFORE_VALUE);
    target.writeString(bytes, valueStart, valueEnd);
    target.write(shared);
    index += 1;
    nameStart = valueEnd + 1;
  };
}
