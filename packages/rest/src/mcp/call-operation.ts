/** Executes an operation of the REST API for a tool, with the checks that a request over HTTP gets. */
import { knownNames } from '@grevy/api';
import { documentFromEntries, jsonString } from '@grevy/protocol';
import type { Call } from '../call.js';
import { bodyOfText } from '../http/request-body.js';
import type { Method, Operation } from '../operation.js';
import { OPERATIONS } from '../operations/operations.js';
import { invalidArgument, readOnlyServer } from '../problem.js';
import type { RestResponse } from '../response.js';
import { scalarOf, type ToolArguments } from './tool-arguments.js';

export function operationAt(method: Method, path: string): Operation {
  const found = OPERATIONS.find((each) => each.method === method && each.path === path);
  if (found === undefined) throw new Error(`There is no operation ${method} ${path}`);
  return found;
}

/**
 * Calls an operation with a tool's arguments. An argument with the name of a path or query parameter becomes that parameter, and
 * all others form the body. Throws the operation's errors.
 */
export async function callOperation(
  operation: Operation,
  given: ToolArguments,
  call: Call,
): Promise<RestResponse> {
  if (operation.writes && call.services.isReadOnly) throw readOnlyServer();
  const { pathParameters, queryParameters } = operation;
  try {
    call.checkRole(operation.leastRole);
  } catch (error) {
    const named = Object.keys(pathParameters).map((name) => scalarOf(given.get(name) ?? jsonString('')));
    await operation.auditRefusal(error, named, call, call.services.gateway.audit);
    throw error;
  }
  const parameters = { ...pathParameters, ...queryParameters };
  const pathValues = Object.keys(pathParameters).map((name) => {
    const json = given.get(name);
    if (json === undefined) throw invalidArgument(`No ${name} provided.`);
    return scalarOf(json);
  });
  const query = new URLSearchParams();
  for (const [name, json] of given) if (Object.hasOwn(queryParameters, name)) query.set(name, scalarOf(json));
  const properties = [...given].filter(([name]) => !Object.hasOwn(parameters, name));
  if (operation.method === 'GET' && properties[0] !== undefined) {
    throw invalidArgument(
      `Request property [${properties[0][0]}] is unknown; known are: ${knownNames(parameters)}.`,
    );
  }
  return operation.serve({ pathValues, query, body: bodyOfText(documentFromEntries(properties)) }, call);
}
