// Everything that the Helm chart renders is decoded strictly with the Go types of Kubernetes and the Prometheus Operator.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ROOT } from '@grevy/test-support/install/archives';

const HELM = process.env['GREVY_HELM'] ?? 'helm';
const hasTools = [HELM, 'go'].every((tool) => spawnSync(tool, ['version']).status === 0);

const REQUIRED = ['image.repository=registry.example.com/grevy', 'existingSecret=grevy'];
const EVERYTHING = [
  ...['podMonitor', 'rules', 'dashboard'].map((name) => `monitoring.${name}=true`),
  ...['enabled=true', 'existingSecret=models', 'args[0]=--allow=erp'].map((value) => `connectors.${value}`),
  ...['env', 'connectors.env'].flatMap((list) => [`${list}[0].name=TZ`, `${list}[0].value=UTC`]),
  'monitoring.labels.release=metrics',
  'image.pullSecrets[0].name=registry',
  'caSecret=grevy-tls',
  'storage.className=fast',
  'nodeSelector.disk=ssd',
  'tolerations[0].key=dedicated',
  ...['http', 'grpc', 'webhooks'].flatMap((port) =>
    ['host', 'className', 'tlsSecret', 'annotations.a'].map((key) => `ingress.${port}.${key}=b`),
  ),
  ...['extraVolumes[0].name', 'extraVolumeMounts[0].name', 'podLabels.a', 'podAnnotations.a'].flatMap(
    (key) => [`${key}=b`, `connectors.${key}=b`],
  ),
  ...['clients', 'management'].map((peers) => `networkPolicy.${peers}[0].ipBlock.cidr=10.0.0.0/8`),
  'networkPolicy.enabled=true',
  'serviceAccount.create=true',
  'service.type=LoadBalancer',
  'grpcService.annotations.a=b',
  'priorityClassName=high',
  'affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight=1',
  'restore.backupId=1',
];

function decoded(...values: readonly string[]) {
  const settings = [...REQUIRED, ...values].flatMap((value) => ['--set', value]);
  const input = execFileSync(HELM, ['template', 'orders', join(ROOT, 'container/chart'), ...settings]);
  const cwd = join(ROOT, 'e2e/install/strict-decoder');
  const { status, stdout, stderr } = spawnSync('go', ['run', '.'], { cwd, input, encoding: 'utf8' });
  return { errors: status === 0 ? '' : stderr, kinds: [...new Set(stdout.trim().split('\n'))].sort() };
}

describe.skipIf(!hasTools)('the objects of the Helm chart', { timeout: 900_000 }, () => {
  const KINDS = ['ConfigMap', 'Deployment', 'Job', 'PodDisruptionBudget', 'Service', 'StatefulSet'];

  it('are valid with the default values', () => {
    expect(decoded()).toEqual({ errors: '', kinds: KINDS });
  });

  it('are valid with everything switched on', () => {
    const kinds = [
      ...KINDS,
      'Ingress',
      'NetworkPolicy',
      'ServiceAccount',
      'PodMonitor',
      'PrometheusRule',
    ].sort();

    expect(decoded(...EVERYTHING)).toEqual({ errors: '', kinds });
  });

  it('are invalid with a misspelled field', () => {
    expect(decoded('tolerations[0].efect=NoSchedule').errors).toContain('unknown field');
  });
});
