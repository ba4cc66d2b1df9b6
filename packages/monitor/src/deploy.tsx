/** Deploys files from the browser: files that the user drops on the page, and the example process. */
import type { Deployment, SignedInUser } from '@grevy/api';
import { resourceNameOf } from '@grevy/protocol/resource-name';
import { useLayoutEffect } from 'preact/hooks';
import { go, toDecisions, toProcess } from './address.js';
import { chooseTenant } from './dialogs/choose-tenant.js';
import { ModelWarnings } from './dialogs/model-warnings.js';
import { openDialog, tell } from './parts/stage.js';
import { send } from './server/request.js';
import { counted } from './format/numbers.js';
import { formatRejection } from './format/rejections.js';

const DEPLOYED = /\.(bpmn|dmn|form|rpa|xml)$/i;

/**
 * Deploys the files, after asking for the tenant if the user has several.
 * @param next the URL to open afterwards; by default, the page of the deployed process or decision
 */
export function deploy(user: SignedInUser | null, files: readonly File[], next?: string): void {
  chooseTenant(user, 'Deploy', (tenantId) => void deployTo(tenantId, files, next));
}

async function deployTo(tenantId: string, files: readonly File[], next: string | undefined): Promise<void> {
  const form = new FormData();
  form.append('tenantId', tenantId);
  for (const file of files) form.append('resources', file, resourceNameOf(file.name));
  try {
    const { deployments } = (await send('POST', '/deployments', form)) as Deployment;
    const processes = deployments.flatMap(({ processDefinition }) => processDefinition ?? []);
    const [first] = processes;
    const text =
      first !== undefined && processes.length === 1
        ? `Deployed ${first.processDefinitionId}, version ${first.processDefinitionVersion}.`
        : `Deployed ${counted(files.length, 'file')}.`;
    tell({ text });
    const hasDecision = deployments.some(({ decisionDefinition }) => decisionDefinition !== null);
    const process = first && toProcess(first.processDefinitionId, '', undefined, tenantId);
    const to = next ?? process ?? (hasDecision ? toDecisions() : undefined);
    if (to !== undefined) go(to);
    // The warnings dialog opens after the navigation above, because navigating closes any open dialog.
    const messages = deployments.flatMap(({ warnings = [] }) => warnings.map(({ message }) => message));
    if (messages.length > 0) openDialog(<ModelWarnings messages={messages} />);
  } catch (error) {
    tell({ text: formatRejection(error) });
  }
}

/**
 * Deploys files that are dropped anywhere on the page. By default, the browser would open them instead.
 * @param obstacle why the user cannot deploy, if so; it is shown while the file is still being dragged
 */
export function useDroppedFiles(user: SignedInUser | null, obstacle: string | undefined): void {
  useLayoutEffect(() => {
    const { dataset } = document.body;
    const refusal = obstacle === undefined ? undefined : `You cannot deploy. ${obstacle}`;
    const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') === true;
    const onDragOver = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      dataset['dropHint'] = refusal ?? 'Drop to deploy';
    };
    const onDragLeave = (event: DragEvent) => {
      if (event.relatedTarget === null) delete dataset['dropHint'];
    };
    const onDrop = (event: DragEvent) => {
      delete dataset['dropHint'];
      if (!hasFiles(event)) return;
      event.preventDefault();
      const files = [...(event.dataTransfer?.files ?? [])];
      // A file of another type is deployed only together with a model, so that a document that is dropped by mistake is not
      // stored.
      const unknown = files.some(({ name }) => DEPLOYED.test(name)) ? undefined : files[0];
      if (refusal !== undefined) tell({ text: refusal });
      else if (unknown !== undefined)
        tell({ text: `‘${unknown.name}’ is not a BPMN, DMN, form or RPA file.` });
      else if (files.length > 0) deploy(user, files);
    };
    const listening = new AbortController();
    const options = { signal: listening.signal };
    document.addEventListener('dragover', onDragOver, options);
    document.addEventListener('dragleave', onDragLeave, options);
    document.addEventListener('drop', onDrop, options);
    return () => listening.abort();
  }, [user, obstacle]);
}
