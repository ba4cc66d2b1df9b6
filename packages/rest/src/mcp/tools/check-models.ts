/**
 * The MCP tool `checkModels`, which returns the findings of `grevy check`. A check is as expensive as a deployment, so it
 * requires the same permissions.
 */
import { content, document, listOf, object, text } from '@grevy/api';
import { deployResources } from '@grevy/gateway/commands/deploy-resources';
import type { LocalFile } from '@grevy/gateway/model-check/read-models';
import { jsonBody } from '../../http/request-body.js';
import { JsonPart } from '../../json-value.js';
import { MAX_CHECKED_FILES } from '../../limits.js';
import { operation } from '../../operation.js';
import { invalidArgument } from '../../problem.js';
import { ok } from '../../response.js';

const DECLARED_ENCODING = /^(\s*<\?xml[^>]*?\sencoding\s*=\s*["'])[^"']*/;

/** The operation behind the tool. The REST API does not expose it. */
export const CHECK_MODELS_OPERATION = operation({
  method: 'POST',
  path: '/grevy/models/check',
  summary: 'Check models without deploying them',
  writes: false,
  permission: deployResources.permission,
  body: jsonBody(
    object({ files: listOf(object({ name: text, content }, 'refused'), MAX_CHECKED_FILES) }, 'refused'),
  ),
  response: ok(document),
  handle: async ({ body: { files } }, call) => {
    if (files.length === 0) throw invalidArgument('Expected at least one file.');
    return new JsonPart(await call.services.gateway.reader.run('checkModels', files.map(fileOf), call));
  },
});

function fileOf({ name, content }: { readonly name: string; readonly content: string }): LocalFile {
  return {
    path: name,
    name: name.replace(/\.\w+$/, (ending) => ending.toLowerCase()),
    // The content is already decoded, so its encoding declaration is changed to UTF-8.
    content: Buffer.from(content.replace(DECLARED_ENCODING, '$1UTF-8')),
  };
}
