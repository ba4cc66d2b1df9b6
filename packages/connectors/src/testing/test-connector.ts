/** Runs one job through the steps that the runtime takes: secrets, inputs, the call, expressions and masking. */
import type { JsonObject } from '@grevy/client';
import type { Connector } from '../connector.js';
import type { JobReport } from '../frame/job-report.js';
import { runJob } from '../frame/run-job.js';
import { DeployedModel, type DeployedElement } from '../gateway/deployed-model.js';
import type { Documents } from '../gateway/documents.js';
import { jsonText } from '../json.js';
import type { Log } from '../log.js';
import type { AddressOptions } from '../network/address-guard.js';
import { TenantNetworks } from '../network/tenant-networks.js';
import { DEFAULT_TENANT, SecretStore } from '../secrets/secret-store.js';
import { MemoryDocuments } from './memory-documents.js';

export interface TestJob extends AddressOptions {
  /**
   * The values of the element's input mappings. They are treated as if written in the model, so secret placeholders in them are
   * replaced.
   */
  readonly inputs?: JsonObject;
  /** The task headers: `resultVariable`, `resultExpression`, `errorExpression`, `retryBackoff` and custom ones. */
  readonly headers?: Readonly<Record<string, string>>;
  /** The secrets by name, without the prefix `SECRET_`. The environment is not read. */
  readonly secrets?: Readonly<Record<string, string>>;
  /** The job's retries; 3 by default. */
  readonly retries?: number;
  readonly documents?: Documents;
  /** The connector's log; `console` by default. */
  readonly log?: Log;
}

const JOB = {
  key: '4',
  processInstanceKey: '2',
  bpmnProcessId: 'process',
  processDefinitionVersion: 1,
  processDefinitionKey: '1',
  elementId: 'task',
  elementInstanceKey: '3',
  worker: 'test',
  deadline: '0',
  tenantId: DEFAULT_TENANT,
};

/**
 * Runs one job of a connector. By default, the connector may call only this machine.
 * @returns the report that would be sent to the engine
 */
export async function testConnector(connector: Connector, test: TestJob = {}): Promise<JobReport> {
  const {
    inputs = {},
    headers = {},
    secrets = {},
    retries = 3,
    documents = new MemoryDocuments(),
    log = console,
  } = test;
  const environment = Object.fromEntries(
    Object.entries(secrets).map(([name, value]) => [`SECRET_${name}`, value]),
  );
  const networks = new TenantNetworks({ allow: ['localhost'], isListedOnly: true, ...test }, []);
  const job = { ...JOB, type: connector.type, retries };
  try {
    return await runJob(
      connector,
      {
        job,
        variables: inputs,
        headers,
        element: elementWith(inputs),
        isBuiltIn: false,
        signal: new AbortController().signal,
      },
      { networks, secrets: new SecretStore({ environment }), log, documents: () => documents },
    );
  } finally {
    await networks.close();
  }
}

function elementWith(inputs: JsonObject): DeployedElement {
  const model = new DeployedModel(
    '<serviceTask xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="task"/>',
  );
  const mappings = Object.entries(inputs).map(([target, value]) => ({
    target,
    source: typeof value === 'string' && !value.startsWith('=') ? value : `=${jsonText(value)}`,
  }));
  return { id: JOB.elementId, inputs: mappings, properties: {}, xml: model.root, model };
}
