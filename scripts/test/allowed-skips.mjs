// The tests that CI may skip, by their file and a part of their name. Skipped tests are counted and reported in any case.
import { spawnSync } from 'node:child_process';
import { BPMN_MIWG, DMN_TCK, RECORDED_ZEEBE } from '@grevy/test-support/repository/public-data.mjs';
import { hasWholeHistory } from '../changes.mjs';

const REASONS = [
  {
    reason: 'They take long or download tools, so only `npm run test:release` switches them on.',
    tests: { 'e2e/benchmarks/quick-mode.test.ts': 'the slow benchmark' },
  },
  {
    reason: 'It builds a Debian base and two images, so only `npm run test:release` switches it on.',
    tests: { 'e2e/install/release.test.ts': 'a trial release' },
  },
  {
    reason: 'It operates a control plane for many minutes, so only `npm run test:release` switches it on.',
    tests: { 'e2e/install/kubernetes.test.ts': 'in Kubernetes' },
  },
  {
    reason: 'It starts a second Kafka, so only `npm run test:release` switches it on.',
    tests: { 'e2e/exporters/secured-kafka.test.ts': '' },
  },
  {
    reason: 'They download and build Keycloak, so only `npm run test:release` switches them on.',
    tests: { 'e2e/manual/provider/keycloak.test.ts': '', 'e2e/security/keycloak.test.ts': '' },
  },
  {
    reason: 'It downloads Prometheus, so only `npm run test:release` switches it on.',
    tests: { 'e2e/operations/prometheus.test.ts': '' },
  },
  {
    reason: 'It raises 10,000 incidents in a cluster, so only `npm run test:release` switches it on.',
    tests: { 'e2e/failover/alerts.test.ts': '' },
  },
  {
    reason: 'It runs six brokers for minutes, so only `npm run test:release` switches it on.',
    tests: { 'e2e/failover/large-cluster.test.ts': '' },
  },
  {
    reason: 'It restarts a cluster dozens of times, so only `npm run test:release` switches it on.',
    tests: { 'e2e/failover/damaged-files.test.ts': 'damaged files of NATS' },
  },
  {
    reason: 'It builds a release and waits for a deadline, so only `npm run test:release` switches it on.',
    tests: { 'e2e/durability/erasure-deadline.test.ts': 'what the previous release has deleted' },
  },
  {
    reason: 'It erases for minutes, so only `npm run test:release` switches it on.',
    tests: {
      'e2e/durability/erasure-deadline.test.ts': 'a full disk',
      'e2e/history/huge-erasure.test.ts': 'many cases',
      'e2e/history/simulated-year.test.ts': 'of a cluster',
    },
  },
  {
    reason: 'Many containers may not create network namespaces, and no install can change that.',
    tests: { 'e2e/test-tools/camunda-process-test.test.ts': 'the default addresses of Java clients' },
  },
  {
    reason: 'The machines of the production guide need root, and the right to create namespaces.',
    applies: spawnSync('unshare', ['--net', '--mount', '--uts', 'true']).status !== 0,
    tests: { 'e2e/manual/production-faults.test.ts': '' },
  },
  {
    reason: 'They wait out long outages, so only `npm run test:release` switches them on.',
    tests: {
      'e2e/manual/production-faults.test.ts': 'in a release test',
      'e2e/install/traefik-faults.test.ts': '',
    },
  },
  {
    reason:
      'It depends on a prerelease of @camunda8/orchestration-cluster-api, which mirrors of the registry may lack.',
    tests: { 'e2e/clients/c8ctl.test.ts': 'c8ctl' },
  },
  {
    reason: 'Many containers have no IPv6 loopback address, and no install can add one.',
    tests: {
      'e2e/cluster/networks.test.ts': 'over IPv6',
      'e2e/operations/start.test.ts': 'IPv6',
      'packages/gateway/test/platform-http2/transport.test.ts': 'IPv6',
      'packages/gateway/test/transport.test.ts': 'IPv6',
    },
  },
  {
    reason: 'Many containers have no loop device, and no install can add one.',
    tests: { 'e2e/durability/power-cut.test.ts': 'a power cut' },
  },
  {
    reason: 'Slow syncs need seccomp notifications of Linux 5.19, and no install can add them.',
    tests: {
      'e2e/durability/hanging-disk.test.ts': 'with slow syncs',
      'e2e/failover/progress.test.ts': 'with slow syncs',
    },
  },
  {
    reason: 'Only Linux has /proc.',
    applies: process.platform !== 'linux',
    tests: {
      'packages/server/test/open-files.test.ts': '',
      'packages/read-model/test/file-release.test.ts': '',
    },
  },
  {
    reason: 'Windows has no permission bits.',
    applies: process.platform === 'win32',
    tests: { 'packages/server/test/private-server.test.ts': 'creates private directories' },
  },
  {
    reason: 'They need emulators and other runtimes, so only `npm run test:release` switches them on.',
    tests: {
      'e2e/clients/other-runtimes.test.ts': 'under another runtime',
      'e2e/install/platforms.test.ts': '',
      'e2e/pages/ready-roles.test.ts': 'in Firefox',
    },
  },
  {
    reason: 'People who sign in at a provider change their password there.',
    tests: { 'e2e/pages/provider/ready-roles.test.ts': 'changes their password' },
  },
  {
    reason: 'Firefox is tested with passwords only.',
    tests: { 'e2e/pages/provider/ready-roles.test.ts': 'in Firefox' },
  },
  {
    reason: 'The previous release is built from the history, which a shallow clone lacks.',
    applies: !hasWholeHistory(),
    tests: {
      'e2e/released/rolling-upgrade.test.ts': 'an upgrade from',
      'e2e/scaling/converted-broker.test.ts': 'a single broker',
      'e2e/scaling/journey.test.ts': 'a broker that grows into a cluster',
    },
  },
  {
    reason: 'The models of the BPMN MIWG are not part of the repository.',
    applies: BPMN_MIWG.isMissing,
    tests: { 'e2e/engine/bpmn-miwg.test.ts': 'MIWG', 'packages/bpmn/test/miwg.test.ts': 'MIWG' },
  },
  {
    reason: 'The DMN TCK is not part of the repository.',
    applies: DMN_TCK.isMissing,
    tests: { 'packages/dmn/test/tck.test.ts': 'DMN TCK' },
  },
  {
    reason: 'The logs and dumps of a real Zeebe are not part of the repository.',
    applies: RECORDED_ZEEBE.isMissing,
    tests: {
      'e2e/import/readers.test.ts': 'a real dump',
      'packages/engine/test/recorded-zeebe.test.ts': 'the records of Zeebe 8.8',
      'packages/import/test/readers/state-dump.test.ts': 'the real dumps',
      'packages/import/test/shadow-run.test.ts': 'a real Zeebe',
    },
  },
];

export const ALLOWED_SKIPS = REASONS.filter(({ applies = true }) => applies).flatMap(({ tests }) =>
  Object.entries(tests).map(([file, test]) => ({ file, test })),
);
