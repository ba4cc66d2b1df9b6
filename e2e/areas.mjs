// The areas of the end-to-end tests, each a folder here, with the paths whose change selects it. An area names the code that
// its tests are about. Code that merely runs in them, as the engine does in all, is covered by the core.
const inPackage = (name, ...folders) => folders.map((folder) => `packages/${name}/src/${folder}`);

export const AREAS = {
  clients: [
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
    ...inPackage('server', 'backup', 'documents'),
  ],
  engine: ['packages/bpmn', 'packages/engine', 'packages/xml', ...inPackage('broker', 'threads')],
  exporters: [
    'packages/connector-kafka',
    'packages/exporter-api',
    'packages/exporters',
    'packages/notifications',
    ...inPackage('broker', 'exporting'),
    ...inPackage('protocol', 'record-format'),
    ...inPackage('server', 'exporters', 'notifications'),
  ],
  failover: [
    ...inPackage('broker', 'core', 'local-replica', 'replicas'),
    ...inPackage('cluster', 'bus', 'jetstream', 'replicas', 'roles', 'snapshots'),
    ...inPackage('gateway', 'routing'),
    ...inPackage('log', 'stream'),
    ...inPackage('notifications', 'delivery'),
  ],
  gateway: [
    'packages/gateway',
    'packages/http2',
    ...inPackage('server', 'gateways', 'standalone-gateway.ts'),
  ],
  history: ['packages/api', 'packages/read-model', ...inPackage('server', 'read-model')],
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
  ],
  journeys: ['packages'],
  manual: ['README.md', 'docs/guides', 'examples'],
  operations: ['packages/configuration', 'packages/management', 'packages/runtime', 'packages/server'],
  pages: [
    ...inPackage('cli', 'preview'),
    'packages/monitor',
    ...inPackage('rest', 'http', 'inbox', 'operations', 'people', 'requests', 'sign-in'),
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
    ...inPackage('gateway', 'auth', 'identity', 'secrets'),
    ...inPackage('rest', 'identity', 'sign-in'),
    ...inPackage('server', 'open-to-others.ts', 'session-secret'),
  ],
  simulation: ['packages/broker', 'packages/log', 'packages/scaling', 'packages/simulator'],
  'test-tools': ['packages/testing'],
};

/** Every run of CI has these, however long they take. The longest come first, so that none of them ends long after the others. */
export const CORE = [
  'e2e/released/rolling-upgrade.test.ts',
  'e2e/scaling/journey.test.ts',
  'e2e/install/grevy.test.ts',
  'e2e/clients/java-client-8.5.test.ts',
  'e2e/durability/durability.test.ts',
  'e2e/pages/tasklist.test.ts',
  'e2e/manual/application.test.ts',
  'e2e/released/older-data.test.ts',
  'e2e/released/command-line.test.ts',
  'e2e/released/client-program.test.ts',
  'e2e/released/dmn-program.test.ts',
  'e2e/released/exporter-program.test.ts',
  'e2e/released/feel-program.test.ts',
];
