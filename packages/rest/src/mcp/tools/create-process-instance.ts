/**
 * The tool `createProcessInstance`. The REST API gives the variables of a result to programs as they are. Here they go to
 * a language model, so they are masked, and left out if they are too large.
 */
import {
  documentEntries,
  documentFromEntries,
  JSON_NULL,
  type JsonDocument,
  type JsonText,
} from '@grevy/protocol';
import {
  IDEMPOTENCY_KEY_RULE,
  idempotencyHeaderOf,
  isIdempotencyKey,
} from '@grevy/protocol/idempotency-header';
import { maskedDocument } from '@grevy/read-model';
import type { Call } from '../../call.js';
import { JsonPart } from '../../json-value.js';
import { MAX_TOOL_RESULT_LENGTH } from '../../limits.js';
import type { Operation } from '../../operation.js';
import { invalidArgument } from '../../problem.js';
import type { CreatedInstance } from '../../process-instances/creation.js';
import { callOperation } from '../call-operation.js';
import { rejectPlaceholder, scalarOf, stringsOf, type ToolArguments } from '../tool-arguments.js';
import { textOf } from '../tool-result.js';
import type { RunTool } from '../tool.js';

export const createProcessInstance: RunTool = async (operation, given, call) => {
  rejectPlaceholder(given.get('variables') ?? '', call.access);
  const hasMasks = call.access.maskedVariables.length > 0;
  const result = await (hasMasks ? createMasked : create)(operation, given, call);
  if (textOf(result).length <= MAX_TOOL_RESULT_LENGTH) return result;
  // A note is returned instead of an error, because after an error the language model would retry and start a second instance.
  const note = 'The instance has completed, but its variables are too large to return. Use searchVariables.';
  return { ...result, variables: undefined, note };
};

async function create(operation: Operation, given: ToolArguments, call: Call): Promise<CreatedInstance> {
  const body = new Map(given);
  body.delete('idempotencyKey');
  return (await callOperation(
    operation,
    body,
    withKey(call, given.get('idempotencyKey')),
  )) as CreatedInstance;
}

function withKey(call: Call, json: JsonText | undefined): Call {
  if (json === undefined) return call;
  const key = scalarOf(json);
  if (!json.startsWith('"') || !isIdempotencyKey(key))
    throw invalidArgument(`Request property [idempotencyKey] must be a string of ${IDEMPOTENCY_KEY_RULE}.`);
  return call.withIdempotencyHeader(idempotencyHeaderOf(key));
}

/**
 * Creates an instance and masks its result. It fetches all variables, even if the caller wants only some. Otherwise a copy of a
 * masked value could not be recognized, because the original would be missing.
 */
async function createMasked(
  operation: Operation,
  given: ToolArguments,
  call: Call,
): Promise<CreatedInstance> {
  const wanted = new Set(stringsOf(given.get('fetchVariables')));
  const unfiltered = new Map(given);
  const isAwaited = scalarOf(given.get('awaitCompletion') ?? JSON_NULL) === 'true';
  if (isAwaited && wanted.size > 0) unfiltered.delete('fetchVariables');
  const result = await create(operation, unfiltered, call);
  const masked = maskedDocument(result.variables.text as JsonDocument, call.access.maskedVariables);
  const shown = documentEntries(masked).filter(([name]) => wanted.size === 0 || wanted.has(name));
  return { ...result, variables: new JsonPart(documentFromEntries(shown)) };
}
