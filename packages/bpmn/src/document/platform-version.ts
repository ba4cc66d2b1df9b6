/**
 * Reads the Camunda version for which a BPMN file was modelled. Where Camunda versions behave differently, this version decides
 * how the model runs (spec 30 §14).
 */
import type { BpmnDocument } from './bpmn-document.js';

const MODELER_NAMESPACE = 'http://camunda.org/schema/modeler/1.0';

/** Whether `modeler:executionPlatformVersion` is this version or a later one. A file without it counts as one of 8.3. */
export function isMadeFor({ definitions }: BpmnDocument, version: `8.${number}`): boolean {
  const attribute = definitions.attributes.find(
    ({ namespace, localName }) => namespace === MODELER_NAMESPACE && localName === 'executionPlatformVersion',
  );
  const [major, minor] = majorAndMinorOf(attribute?.value ?? '8.3');
  const [wantedMajor, wantedMinor] = majorAndMinorOf(version);
  return major > wantedMajor || (major === wantedMajor && minor >= wantedMinor);
}

function majorAndMinorOf(version: string): readonly [major: number, minor: number] {
  const [major = '', minor = '0'] = version.split('.');
  return [Number.parseInt(major, 10), Number.parseInt(minor, 10)];
}
