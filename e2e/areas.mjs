// The areas of the end-to-end tests, each a folder here, with the paths whose change selects it. An area names the code that
// its tests are about. Code that merely runs in them, as the engine does in all, is covered by the laws.
const inPackage = (name, ...folders) => folders.map((folder) => `packages/${name}/src/${folder}`);

export const AREAS = {
  benchmarks: ['bench'],
  clients: [
    'docs/guides/java-go-python.md',
    'packages/api',
    'packages/client',
    ...inPackage('cli', 'zbctl'),
    ...inPackage('gateway', 'commands', 'jobs', 'rpc'),
    ...inPackage('protocol', 'gateway-messages'),
    ...inPackage('rest', 'jobs'),
  ],
  cluster: ['packages/cluster', ...inPackage('server', 'cluster')],
  connectors: ['packages/connectors', 'packages/connector-kafka', ...inPackage('cli', 'connectors')],
  durability: [
    'packages/log',
    'packages/store',
    ...inPackage('broker', 'backup', 'data-directory', 'disk', 'partition'),
    ...inPackage('server', 'backup', 'copy', 'documents'),
  ],
  engine: ['packages/bpmn', 'packages/engine', 'packages/xml', ...inPackage('broker', 'threads')],
  exporters: [
    'packages/connector-kafka',
    'packages/exporter-api',
    'packages/exporters',
    'packages/notifications',
    ...inPackage('broker', 'exporting'),
    ...inPackage('protocol', 'record-format'),
    ...inPackage('read-model', 'change-feed'),
    ...inPackage('server', 'exporters', 'notifications', 'postgresql'),
  ],
  failover: [
    ...inPackage('broker', 'core', 'local-replica', 'replicas'),
    ...inPackage('cluster', 'bus', 'integrity', 'jetstream', 'replicas', 'roles', 'snapshots'),
    ...inPackage('gateway', 'routing'),
    ...inPackage('log', 'stream'),
    ...inPackage('notifications', 'alerts', 'delivery'),
    ...inPackage('server', 'problems'),
  ],
  'failover-features': [
    'packages/api',
    'packages/identity',
    'packages/read-model',
    ...inPackage('broker', 'core', 'local-replica', 'replicas'),
    ...inPackage('cluster', 'bus', 'integrity', 'jetstream', 'replicas', 'roles', 'snapshots'),
    ...inPackage('gateway', 'identity', 'routing', 'secrets'),
    ...inPackage('log', 'stream'),
    ...inPackage('notifications', 'delivery'),
    ...inPackage('rest', 'history-export', 'identity'),
    ...inPackage('server', 'next-step', 'read-model'),
  ],
  gateway: [
    'packages/gateway',
    'packages/http2',
    ...inPackage('server', 'gateways', 'standalone-gateway.ts'),
  ],
  history: [
    'bench/company',
    'packages/api',
    'packages/read-model',
    ...inPackage('rest', 'history-export'),
    ...inPackage('server', 'read-model'),
  ],
  import: [
    'packages/import',
    ...inPackage('cli', 'import'),
    ...inPackage('engine', 'commands/import', 'import'),
  ],
  install: [
    'Dockerfile',
    'compose.cluster.yaml',
    'compose.yaml',
    'container',
    'packages/grevy',
    'scripts/build',
    'scripts/start.mjs',
    ...inPackage('cli', 'commands/server/demo.ts', 'demo', 'nats'),
    'scripts/release',
  ],
  journeys: ['packages'],
  manual: ['README.md', 'docs/guides', 'examples', 'site'],
  operations: ['packages/configuration', 'packages/management', 'packages/runtime', 'packages/server'],
  pages: [
    ...inPackage('cli', 'preview'),
    'packages/forms',
    'packages/monitor',
    ...inPackage('rest', 'http', 'inbox', 'operations', 'people', 'requests', 'sign-in'),
    ...inPackage('server', 'problems'),
  ],
  released: [
    'packages/cli',
    'packages/dmn',
    'packages/feel',
    'packages/grevy/api',
    'packages/protocol',
    ...inPackage('engine', 'events', 'state'),
    ...inPackage('read-model', 'storage'),
  ],
  scaling: [
    'packages/scaling',
    ...inPackage('broker', 'hosting'),
    ...inPackage('cluster', 'configuration'),
    ...inPackage('server', 'conversion', 'scaling'),
  ],
  security: [
    'packages/identity',
    ...inPackage('client', 'oauth'),
    ...inPackage('engine', 'permissions'),
    ...inPackage('gateway', 'auth', 'identity', 'people', 'secrets'),
    ...inPackage('rest', 'identity', 'sign-in'),
    ...inPackage('server', 'open-to-others.ts', 'session-secret'),
  ],
  simulation: ['packages/broker', 'packages/log', 'packages/scaling', 'packages/simulator'],
  'test-tools': ['packages/testing'],
};

/** The tests of the laws that the manual promises. Every run of CI has them, whatever has changed. */
export const LAWS = {
  'the explorer': 'packages/simulator/test/explorer.system.test.ts',
  'failovers, under simulated faults': 'e2e/simulation/failovers.test.ts',
  "failovers, with Camunda's clients": 'e2e/failover/unretried-clients.test.ts',
  'closing workers': 'e2e/clients/closing-workers.test.ts',
  exporters: 'e2e/exporters/exporter-law.test.ts',
  durability: 'e2e/durability/durability.test.ts',
  'the upgrade': 'e2e/released/rolling-upgrade.test.ts',
  'a Java client': 'e2e/clients/java-client-8.5.test.ts',
};

/** These slow files repeat other tests or rarely find anything, so CI runs them only for a change that affects them. */
export const OUTSIDE_ROTATION = [
  /\/provider\//,
  /^e2e\/install\/(git-url|folder-of-clone|projects)\./,
  /^e2e\/(clients\/small-workers|history\/long-history|manual\/examples|scaling\/journey)\./,
];
