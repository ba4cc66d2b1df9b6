/** A process definition with the forms, decisions and called processes that its instances would use now. */
import type { BoundModel } from '@grevy/api';
import type { Caller } from '@grevy/gateway';
import { isPermitted, unauthorizedReadReason, withAllPermissions } from '@grevy/protocol';
import type { ReadModel } from '@grevy/read-model';
import { MAX_BOUND_MODELS_BYTES } from './limits.js';
import { conflict, forbidden, notFound } from './problem.js';
import type { RestServices } from './rest-services.js';

const READ_DEFINITION = 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION';

/**
 * Returns the process, followed by the models that it uses. The caller's permission on forms and decisions is not checked.
 * @throws Problem if the caller may not read one of the processes
 */
export async function boundModels(
  key: string,
  readModel: ReadModel,
  { reader }: RestServices['gateway'],
  caller: Caller,
): Promise<readonly BoundModel[]> {
  const { access } = caller;
  const root = await readModel.ask(
    'definition-resource',
    { kind: 'process-definitions', key, wantsBytes: true },
    access,
  );
  if (root?.base64 === undefined) throw notFound(`Process definition with key '${key}' not found`);
  const files = new Map<string, Omit<BoundModel, 'links'>>([
    [key, { key, kind: 'process', id: root.resourceId, base64: root.base64 }],
  ]);
  const models: BoundModel[] = [];
  let bytes = 0;
  for (const file of files.values()) {
    bytes += file.base64.length;
    if (bytes > MAX_BOUND_MODELS_BYTES)
      throw conflict(`The linked models have more than ${MAX_BOUND_MODELS_BYTES} bytes.`);
    const isProcess = file.kind === 'process';
    if (isProcess && !isPermitted(access.permissions, READ_DEFINITION, file.id))
      throw forbidden(unauthorizedReadReason(READ_DEFINITION));
    const links = isProcess ? await reader.run('findLinks', file, caller) : [];
    const bound =
      links.length === 0
        ? []
        : await readModel.ask('bound-files', { processDefinitionKey: file.key, links }, access);
    for (const { elementIds: _, ...linked } of bound) files.set(linked.key, linked);
    models.push({
      ...file,
      links: bound.flatMap((each) => each.elementIds.map((elementId) => ({ elementId, key: each.key }))),
    });
  }
  return models;
}

/** Returns the form of an open task, without checking the caller's permission on the form. */
export async function formModel(key: string, readModel: ReadModel, { access }: Caller): Promise<BoundModel> {
  const form = await readModel.ask(
    'definition-resource',
    { kind: 'forms', key, wantsBytes: true },
    withAllPermissions(access),
  );
  if (form?.base64 === undefined) throw notFound(`Form with key '${key}' not found`);
  return { key, kind: 'form', id: form.resourceId, base64: form.base64, links: [] };
}
