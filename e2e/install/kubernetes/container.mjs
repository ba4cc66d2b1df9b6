// Turns a container of a pod into a bubblewrap command, with the layout of the image, a read-only root, and directories as volumes.
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { api, NAMESPACE } from './api.mjs';

/** OpenShift gives such a user, who is in no /etc/passwd, to a pod that names none. */
const ARBITRARY_USER = 1_000_660_000;

async function dataOf(kind, name) {
  const { data } = (await api('GET', `${NAMESPACE}/${kind}/${name}`)) ?? {};
  if (data === undefined || kind !== 'secrets') return data;
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
  );
}

async function valueOf({ metadata, status }, { name, value = '', valueFrom }) {
  if (valueFrom === undefined) return value.replaceAll('$$', () => '$');
  const { fieldRef, secretKeyRef, configMapKeyRef } = valueFrom;
  if (fieldRef?.fieldPath === 'metadata.name') return metadata.name;
  if (fieldRef?.fieldPath === 'status.podIP') return status.podIP;
  if (fieldRef) return metadata.labels[fieldRef.fieldPath.split("'")[1]] ?? '';
  const reference = secretKeyRef ?? configMapKeyRef;
  const found = (await dataOf(secretKeyRef ? 'secrets' : 'configmaps', reference.name))?.[reference.key];
  if (found === undefined && !reference.optional) throw new Error(`The variable ${name} has no value.`);
  return found;
}

async function bindClaim({ claimName }) {
  const path = `${NAMESPACE}/persistentvolumeclaims/${claimName}`;
  return (await api('PATCH', `${path}/status`, { status: { phase: 'Bound' } })).metadata.uid;
}

/** As under a real kubelet, a restarted container sees the current content of a ConfigMap. */
async function directoryOf(pod, { name, persistentVolumeClaim: claim, configMap, secret }) {
  const directory = join('/run/volumes', claim ? await bindClaim(claim) : `${pod.metadata.uid}-${name}`);
  mkdirSync(directory, { recursive: true });
  chmodSync(directory, 0o777);
  if (configMap || secret) {
    const data = await (secret ? dataOf('secrets', secret.secretName) : dataOf('configmaps', configMap.name));
    for (const [key, text] of Object.entries(data)) writeFileSync(join(directory, key), text);
  }
  return directory;
}

function imageOf(checkout) {
  const system = ['/bin', '/lib', '/lib64', '/usr/bin', '/usr/lib', '/usr/lib64', '/usr/share'];
  const files = {
    ...Object.fromEntries(system.map((path) => [path, path])),
    '/etc/hosts': resolve('hosts'),
    '/checkout': checkout,
    '/usr/local/bin/node': process.execPath,
    '/usr/local/bin/nats-server': process.env.GREVY_NATS_SERVER,
    '/usr/local/bin/startup.sh': join(checkout, 'container/startup.sh'),
    '/usr/local/zeebe/bin/broker': join(checkout, 'container/broker'),
    '/usr/local/zeebe/bin/gateway': join(checkout, 'container/gateway'),
    '/usr/local/zeebe/bin/restore': join(checkout, 'container/restore'),
  };
  return [
    ['/etc', '/usr/local/bin', '/usr/local/zeebe/bin', '/usr/local/zeebe/data'].map((path) => [
      '--dir',
      path,
    ]),
    Object.entries(files).map(([target, source]) => ['--ro-bind-try', source, target]),
    ['--symlink', '/checkout/packages/grevy/dist/main.js', '/usr/local/zeebe/bin/grevy'],
    ['--symlink', 'data', '/usr/local/zeebe/grevy-data', '--chdir', '/usr/local/zeebe'],
    ['--clearenv', '--setenv', 'PATH', '/usr/local/zeebe/bin:/usr/local/bin:/usr/bin:/bin'],
    ['--setenv', 'container', 'oci', '--setenv', 'HOME', '/', '--proc', '/proc', '--dev', '/dev'],
  ].flat(2);
}

/** The arguments of `bwrap`, to which a command is appended. */
export async function sandboxOf(pod, container, checkout) {
  const args = ['--new-session', '--unshare-pid', '--as-pid-1', ...imageOf(checkout)];
  for (const variable of container.env ?? []) {
    const value = await valueOf(pod, variable);
    if (value !== undefined) args.push('--setenv', variable.name, value);
  }
  for (const { name, mountPath, readOnly } of container.volumeMounts) {
    const volume = pod.spec.volumes.find((each) => each.name === name);
    args.push(
      '--dir',
      mountPath,
      readOnly ? '--ro-bind' : '--bind',
      await directoryOf(pod, volume),
      mountPath,
    );
  }
  const { runAsUser = ARBITRARY_USER, fsGroup = ARBITRARY_USER } = pod.spec.securityContext;
  return [
    ...args,
    '--remount-ro',
    '/',
    'setpriv',
    `--reuid=${runAsUser}`,
    '--regid=0',
    `--groups=${fsGroup}`,
  ];
}
