/** Deployments, and the files that were deployed. */
import {
  deleteResourceRequest,
  deleteResourceResponse,
  deploymentResult,
  formResult,
  linkedResourceResource,
  text,
} from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { deleteResource } from '@grevy/gateway/commands/delete-resource';
import { deployResources } from '@grevy/gateway/commands/deploy-resources';
import type { DefinitionResource, DefinitionResourceQuery } from '@grevy/read-model';
import { perResource } from '@grevy/protocol';
import { decodeText } from '@grevy/protocol/text';
import { FileResponse, ok, TextResponse } from '../response.js';
import { responseTo } from '../batch-operation-requests.js';
import type { Call } from '../call.js';
import { deploymentResult as deploymentResultOf } from '../deployment-result.js';
import { noSuch } from '../entity.js';
import { optionalJsonBody, uploadBody } from '../http/request-body.js';
import type { Upload, UploadedFile } from '../http/upload.js';
import { operation } from '../operation.js';
import { invalidArgument, Problem } from '../problem.js';
import { search } from '../search.js';
import { formOf } from './process-definitions.js';

const BINARY = 'application/octet-stream';

export const RESOURCE_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/deployments',
    summary: 'Deploy processes, decisions, forms, RPA scripts and other files',
    writes: true,
    permission: deployResources.permission,
    body: uploadBody,
    response: ok(deploymentResult),
    handle: async ({ body }, call) => {
      const files = filesToDeploy(body);
      const deployed = await call.send(deployResources, {
        files: files.map(({ fileName, content }) => ({ name: fileName, content })),
        tenantId: body.texts.get('tenantId') ?? '',
      });
      return deploymentResultOf(deployed);
    },
  }),
  search('resources', 'Search RPA scripts and other files that tasks link'),
  operation({
    method: 'GET',
    path: '/resources/{resourceKey}',
    summary: 'A deployed file, whatever it is',
    permission: perResource('RESOURCE.READ'),
    response: ok(linkedResourceResource.getResult),
    handle: async ({ path }, call) => {
      const { content: _content, ...resource } = await resourceOf(
        { kind: 'any', key: path.resourceKey },
        call,
      );
      return resource;
    },
  }),
  operation({
    method: 'GET',
    path: '/resources/{resourceKey}/content',
    summary: 'The content of a deployed file',
    permission: perResource('RESOURCE.READ'),
    response: { status: 200, schema: text, contentType: 'text/plain' },
    handle: async ({ path }, call) => new TextResponse('text/plain', await textOf(path.resourceKey, call)),
  }),
  operation({
    method: 'GET',
    path: '/resources/{resourceKey}/content/binary',
    summary: 'A deployed file, byte for byte',
    permission: perResource('RESOURCE.READ'),
    response: { status: 200, schema: text, contentType: BINARY },
    handle: async ({ path }, call) =>
      fileOf(await resourceOf({ kind: 'any', key: path.resourceKey, wantsBytes: true }, call)),
  }),
  operation({
    method: 'GET',
    path: '/forms/{formKey}',
    summary: 'A deployed form',
    permission: perResource('RESOURCE.READ'),
    response: ok(formResult),
    handle: async ({ path }, call) => formOf(await resourceOf({ kind: 'forms', key: path.formKey }, call)),
  }),
  operation({
    method: 'POST',
    path: '/resources/{resourceKey}/deletion',
    summary:
      'Delete a process definition, a decision requirements graph, a form, an RPA script or another file',
    writes: true,
    permission: deleteResource.permission,
    body: optionalJsonBody(deleteResourceRequest),
    response: ok(deleteResourceResponse),
    handle: async ({ path, body }, call) => {
      const { resourceKey, batchOperation } = await call.send(deleteResource, {
        ...body,
        resourceKey: givenKey(path.resourceKey),
        mayDrain: true,
      });
      return {
        resourceKey,
        batchOperation: batchOperation === undefined ? null : responseTo(batchOperation),
      };
    },
  }),
];

/**
 * Returns the files of an upload that are to be deployed.
 * @throws Problem (INVALID_ARGUMENT) if there is no file, or a part that would not be deployed
 */
function filesToDeploy({ files, texts }: Upload): readonly UploadedFile[] {
  const resources = files.filter(({ field }) => field === 'resources');
  if (texts.has('resources') || resources.some(({ fileName }) => fileName === '')) {
    throw invalidArgument(
      "A part 'resources' has no file name, which says what kind of resource it is. With curl, write -F resources=@FILE.",
    );
  }
  if (resources.length === 0) {
    throw invalidArgument(
      "Expected at least one file to deploy, as a part with the name 'resources', but there is none",
    );
  }
  const unknown =
    files.find(({ field }) => field !== 'resources')?.field ??
    [...texts].find(([name, value]) => name !== 'tenantId' && value !== '')?.[0];
  if (unknown !== undefined) {
    throw invalidArgument(
      `The part '${unknown}' would have no effect: a deployment takes files as 'resources' and a string as 'tenantId'.`,
    );
  }
  return resources;
}

async function resourceOf(query: DefinitionResourceQuery, call: Call): Promise<DefinitionResource> {
  const resource = await call.ask('definition-resource', query);
  if (resource === undefined) throw noSuch(query.kind === 'any' ? 'resources' : query.kind, query.key);
  return resource;
}

async function textOf(key: DefinitionResourceQuery['key'], call: Call): Promise<string> {
  const { content } = await resourceOf({ kind: 'any', key }, call);
  if (!content.includes('\ufffd')) return content;
  // Only the bytes tell whether the file has this character, or whether it stands for bytes that are not UTF-8.
  const { resourceName, base64 = '' } = await resourceOf({ kind: 'any', key, wantsBytes: true }, call);
  try {
    return decodeText(Buffer.from(base64, 'base64'), 'utf-8');
  } catch {
    const detail = `The file '${resourceName}' is not text in UTF-8. Download it from /v2/resources/${key}/content/binary.`;
    throw new Problem(406, 'Not Acceptable', detail);
  }
}

function fileOf({ resourceName, base64 }: DefinitionResource): FileResponse {
  if (base64 === undefined) throw new Error('Expected the query to have asked for the bytes of the resource');
  const bytes = Buffer.from(base64, 'base64');
  return new FileResponse(
    { fileName: resourceName, contentType: BINARY, size: bytes.length },
    inOnePiece(bytes),
  );
}

async function* inOnePiece(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(bytes);
}
