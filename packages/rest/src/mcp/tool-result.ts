/** Builds the result of a tool. The result is only text, because clients parse structured content as doubles, which changes long numbers. */
import type { CallToolResult } from '@modelcontextprotocol/server';
import type { Logger } from '@grevy/gateway';
import { encodedJson } from '../http/responses.js';
import { MAX_TOOL_RESULT_LENGTH } from '../limits.js';
import { contentTooLarge, type Problem, problemOf } from '../problem.js';
import { type RestResponse, TextResponse } from '../response.js';
import type { Tool } from './tool.js';

/** Runs a tool. A failure becomes a result with `isError`, because clients do not show protocol errors to the model. */
export async function toolResult(
  tool: Tool,
  run: () => Promise<RestResponse>,
  logger: Logger,
): Promise<CallToolResult> {
  try {
    const text = textOf(await run());
    if (text.length > MAX_TOOL_RESULT_LENGTH) {
      throw contentTooLarge(
        `The result has ${text.length} characters, but a tool returns at most ${MAX_TOOL_RESULT_LENGTH}. ${tool.ifTooLarge}`,
      );
    }
    return { content: [{ type: 'text', text }] };
  } catch (error) {
    const problem = problemOf(error);
    if (problem.status === 500) logger.error({ error, tool: tool.listing.name }, 'A tool call failed');
    const detail = `${problem.title}: ${problem.message}`.slice(0, MAX_TOOL_RESULT_LENGTH);
    const text = [detail, ...adviceOn(problem, tool)].join('\n');
    return { content: [{ type: 'text', text }], isError: true };
  }
}

export function textOf(response: RestResponse): string {
  if (response === undefined) return 'Done.';
  return response instanceof TextResponse ? response.text : encodedJson(response).plain.toString();
}

function adviceOn({ status }: Problem, { writes }: Tool): readonly string[] {
  if (status === 400) return ['Correct the arguments and call the tool again.'];
  if (status === 403) return ['Calling again will not help. Tell the user what is not allowed.'];
  if (status >= 500 && writes) {
    return [
      'The change may have been made all the same. Search for its effect before you call the tool again, unless the call had an idempotencyKey.',
    ];
  }
  return [];
}
