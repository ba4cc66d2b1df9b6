// What `helm template` renders from Grevy's chart, and the settings that its pods get.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { parseAllDocuments } from 'yaml';

export const HELM = process.env['GREVY_HELM'] ?? 'helm';
export const CHART = fileURLToPath(new URL('../../container/chart', import.meta.url));
export const REQUIRED = [
  '--set',
  'image.repository=registry.example.com/grevy',
  '--set',
  'existingSecret=grevy',
];
export const RELEASE = ['orders', CHART, '--namespace', 'shop'];

const SECRET = {
  'cluster-secret': 'a secret of the tests',
  'next-cluster-secret': 'the next secret of the tests',
  'management-token': 'a-token-of-the-tests',
  'admin-password': 'a password of the tests',
  'connectors-password': 'another password of the tests',
};
const INDEX = "metadata.labels['apps.kubernetes.io/pod-index']";

/** What Kubernetes puts into the variables of a broker's pod. */
export const brokerPod = (index: number) => ({
  ...SECRET,
  'metadata.name': `orders-${index}`,
  [INDEX]: String(index),
});
/** The same for a gateway, whose missing label is empty. */
export const gatewayPod = (ip: string) => ({
  ...SECRET,
  'metadata.name': 'orders-gateway-5d6f7c9b8-x2x9z',
  [INDEX]: '',
  'status.podIP': ip,
});

export const helm = (...args: string[]) => spawnSync(HELM, args, { encoding: 'utf8' });
export const hasHelm = helm('version').status === 0;
export const template = (...args: string[]) => helm('template', ...RELEASE, ...args);

export function objectsIn({ stdout, stderr }: { readonly stdout: string; readonly stderr: string }) {
  expect(stderr).toBe('');
  const objects = parseAllDocuments(stdout).flatMap((document) => document.toJS() ?? []);
  const ofKind = (kind: string) => objects.filter((object) => object.kind === kind);
  const named = (kind: string, name: string) => ofKind(kind).find(({ metadata }) => metadata.name === name);
  return { objects, ofKind, named };
}

/** The settings file and the variables of a pod of a StatefulSet or Deployment. */
export function sourcesOf(workload, pod: Readonly<Record<string, string>>) {
  const { initContainers, containers } = workload.spec.template.spec;
  const variables = containers[0].env.map(({ name, value, valueFrom }) => [
    name,
    value ?? pod[valueFrom.fieldRef?.fieldPath ?? valueFrom.secretKeyRef.key],
  ]);
  return {
    settings: initContainers[0].env[0].value.replaceAll('$$', () => '$') as string,
    environment: Object.fromEntries(variables) as Record<string, string>,
  };
}
