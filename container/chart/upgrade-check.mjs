// Fails an upgrade or a rollback whose settings are invalid, or whose values do not describe the running cluster (ADR 250).
// It runs in the image that the values name, so it uses only commands that the previous release has.
import { spawnSync } from 'node:child_process';

const [address, size, partitionCount, replicationFactor] = process.argv.slice(1);
const grevy = (...args) => spawnSync('/usr/local/zeebe/bin/grevy', args, { encoding: 'utf8' });

function reject(reason) {
  console.error(`${reason}\nNothing was changed. See docs/guides/kubernetes.md.`);
  // Helm leaves a rollback pending when its hook fails.
  console.error('If this was a rollback, end it by rolling back to the deployed revision of "helm history".');
  process.exit(1);
}

/** Undefined if none of the first brokers responds. */
function runningCluster() {
  for (let index = 0; index < Math.min(size, 3); index += 1) {
    const broker = address.replace('INDEX', index);
    const { status, stdout, stderr } = grevy('cluster', 'status', '--json', '--management-address', broker);
    if (status === 0) return JSON.parse(stdout);
    console.error(`${broker}: ${stderr.trim()}`);
  }
  return undefined;
}

const settings = grevy('config', '--json');
if (settings.status !== 0) reject(settings.error?.message ?? settings.stderr.trim());

const cluster = runningCluster();
const ids = cluster?.brokers.map(({ id }) => id) ?? [];
const stopped = ids.filter((id) => id >= size);
if (stopped.length > 0) {
  reject(
    `clusterSize=${size} would stop members of the cluster. Run "grevy cluster remove ${stopped.join(' ')}" first.`,
  );
}

const replicas = cluster?.brokers.flatMap(({ partitions }) => partitions.map(({ id }) => id)) ?? [];
const actual = {
  clusterSize: Math.max(...ids) + 1,
  partitionCount: new Set(replicas).size,
  replicationFactor: replicas.filter((id) => id === 1).length,
};
for (const [name, value, key, setting, flag] of [
  ['clusterSize', size, 'size', 'clusterSize', 'brokers'],
  ['partitionCount', partitionCount, 'partition-count', 'partitionsCount', 'partitions'],
  ['replicationFactor', replicationFactor, 'replication-factor', 'replicationFactor', 'replication-factor'],
]) {
  const [, previous = value] = new RegExp(` ${key}: (\\d+)`).exec(process.env.PREVIOUS_SETTINGS ?? '') ?? [];
  // Brokers insist on these settings until the cluster is first scaled. Otherwise an unchanged value passes, so that an upgrade
  // can repair a cluster that is down.
  if (value === previous && cluster?.version !== 1) continue;
  // `settings` and `env` may override the value.
  const wanted = JSON.parse(settings.stdout).find(
    ({ path }) => path === `zeebe.broker.cluster.${setting}`,
  ).value;
  if (Number(wanted) === actual[name]) continue;
  reject(
    cluster === undefined
      ? `${name} changes from ${previous} to ${value}, and no broker confirms that. If the cluster has never run, pass --no-hooks.`
      : `${name} is ${wanted}, but the cluster has ${actual[name]}. Correct it, or run "grevy cluster scale --${flag} ${wanted}" first.`,
  );
}
