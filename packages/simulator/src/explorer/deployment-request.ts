/** The request that deploys the files of a step. */
import { modelToXml } from '../model-language.js';
import type { Request } from './product.js';
import type { Action, ScenarioFile } from './scenario.js';

export function deploymentRequest({ api, files, tenantId }: Extract<Action, { kind: 'deploy' }>): Request {
  if (api === 'grpc') {
    const resources = files.map((file) => ({ name: file.name, content: contentOf(file) }));
    return {
      api,
      operation: 'DeployResource',
      body: { resources, ...(tenantId !== undefined && { tenantId }) },
    };
  }
  const parts = files.map((file) => ({ name: 'resources', fileName: file.name, text: contentOf(file) }));
  const tenant = tenantId === undefined ? [] : [{ name: 'tenantId', text: tenantId }];
  return { api, operation: 'POST /deployments', parts: [...parts, ...tenant] };
}

export function isInModelLanguage({ name, text }: ScenarioFile): boolean {
  return name.endsWith('.bpmn') && !text.trimStart().startsWith('<');
}

function contentOf(file: ScenarioFile): string {
  return isInModelLanguage(file) ? modelToXml(file.text) : file.text;
}
