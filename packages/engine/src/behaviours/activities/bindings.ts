/** Finds the deployed version that an element refers to, or describes why none was found (spec 30 §6.2). */
import type { Binding, ReferenceKind } from '@grevy/bpmn';
import { keyToText, type ErrorType, type Key } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { Failure } from '../../failure.js';
import { boundVersion, deploymentKeyOf } from '../../state/bound-versions.js';
import { lookupFailure } from './decisions.js';

interface IncidentTexts {
  readonly errorType: ErrorType;
  /** The phrase that an incident message inserts between "Expected to" and the id of the missing target. */
  readonly action: string;
  /** The phrase that ends "deployed together with the intended …" in the incident message for a `deployment` binding. */
  readonly intended: string;
  notDeployed(id: string): string;
}

const INCIDENTS: Readonly<Record<ReferenceKind, IncidentTexts>> = {
  process: {
    errorType: 'CALLED_ELEMENT_ERROR',
    action: 'call process with BPMN process id',
    intended: 'process definition to call',
    notDeployed: (id) => `Expected process with BPMN process id '${id}' to be deployed, but not found.`,
  },
  decision: {
    errorType: 'CALLED_DECISION_ERROR',
    action: 'evaluate decision with id',
    intended: 'decision to evaluate',
    notDeployed: (id) => lookupFailure(id, `no decision found for id '${id}'`),
  },
  form: {
    errorType: 'FORM_NOT_FOUND',
    action: 'use a form with id',
    intended: 'form to use',
    notDeployed: (id) =>
      `Expected to find a form with id '${id}', but no form with this id is found, ` +
      `at least a form with this id should be available. ` +
      `To resolve the Incident please deploy a form with the same id`,
  },
  resource: {
    errorType: 'RESOURCE_NOT_FOUND',
    action: 'link a resource with id',
    intended: 'resource to link',
    notDeployed: (id) =>
      `Expected to link a resource with id '${id}', but no such resource found. ` +
      `To resolve this incident, deploy a resource with this id.`,
  },
};

/** Returns the key of the version that the binding selects, or a failure if that version is not deployed. */
export function resolveBinding(
  context: ElementContext,
  kind: ReferenceKind,
  id: string,
  binding: Binding,
): Key | Failure {
  return (
    boundVersion(context.processing.state, context.value, kind, id, binding) ??
    new Failure(INCIDENTS[kind].errorType, notFoundMessage(context, kind, id, binding))
  );
}

function notFoundMessage(
  { processing, value }: ElementContext,
  kind: ReferenceKind,
  id: string,
  binding: Binding,
): string {
  const texts = INCIDENTS[kind];
  switch (binding.type) {
    case 'latest':
      return texts.notDeployed(id);
    case 'versionTag':
      return `Expected to ${texts.action} '${id}' and version tag '${binding.versionTag}', but no such ${kind} found.`;
    case 'deployment':
      return (
        `Expected to ${texts.action} '${id}' with binding type 'deployment', but no such ${kind} found in the ` +
        `deployment with key ${keyToText(deploymentKeyOf(processing.state, value))} which contained the current ` +
        `process. To resolve this incident, migrate the process instance to a process definition that is deployed ` +
        `together with the intended ${texts.intended}.`
      );
  }
}
