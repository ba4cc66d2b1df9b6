// Five house rules are enforced here besides the usual ones:
//  - the pure packages, and the partition's core, know no clock, randomness, timers, process, node:* or async code;
//  - the other packages of a server have time and randomness from a `Runtime` only;
//  - packages import in one direction only (docs/ARCHITECTURE.md);
//  - so do their tests (scripts/check/test-imports.mjs);
//  - HTTP requests go through one module (scripts/check/outgoing-http.mjs).
// Each rule looks at one file alone, so results can be cached. The rules that need types are in .oxlintrc.json.
import eslint from '@eslint/js';
import tseslint from 'typescript-eslint';
import { outgoingHttp } from './scripts/check/outgoing-http.mjs';
import { testImports } from './scripts/check/test-imports.mjs';

/** What each package may import of the workspace. An import that is not listed fails the lint. */
const ALLOWED_IMPORTS = {
  protocol: [],
  identity: ['protocol'],
  runtime: ['protocol'],
  feel: [],
  /** Of `protocol` only `@grevy/protocol/text`. */
  xml: ['protocol'],
  dmn: ['feel', 'xml'],
  forms: ['feel'],
  bpmn: ['feel', 'xml', 'forms'],
  engine: ['protocol', 'identity', 'feel', 'dmn', 'forms', 'bpmn'],
  log: ['protocol', 'runtime'],
  store: ['protocol', 'runtime'],
  'exporter-api': ['protocol', 'runtime'],
  scaling: ['protocol', 'runtime'],
  management: ['protocol', 'runtime', 'scaling'],
  broker: ['protocol', 'runtime', 'engine', 'log', 'store', 'exporter-api', 'scaling', 'management'],
  /** Of `engine` only `@grevy/engine/deployment`, which has no state. */
  gateway: ['protocol', 'identity', 'runtime', 'http2', 'xml', 'feel', 'forms', 'bpmn', 'engine', 'api'],
  http2: ['runtime'],
  client: ['protocol', 'runtime', 'http2'],
  /** Of the parts of the server only the subpaths with their defaults. */
  configuration: [
    'protocol',
    'runtime',
    'engine',
    'log',
    'broker',
    'gateway',
    'read-model',
    'exporter-postgresql',
  ],
  cluster: ['protocol', 'runtime', 'engine', 'log', 'store', 'scaling', 'management', 'broker'],
  api: ['protocol', 'identity'],
  /** Of `bpmn` only `@grevy/bpmn/document`, because an imported definition need not be executable. */
  'read-model': ['protocol', 'identity', 'runtime', 'xml', 'bpmn', 'exporter-api', 'api'],
  rest: ['protocol', 'identity', 'runtime', 'gateway', 'api', 'read-model'],
  /** Of `api` the types and the subpaths, of `testing` the types of what `grevy coverage` and `grevy replay --all` have found. Besides them `error-reason`, `masked-placeholder`, `message-of`, `resource-name`, `restored-copy` and `transfer-progress` of `@grevy/protocol`. */
  monitor: ['feel', 'forms', 'bpmn', 'api', 'testing'],
  'exporters/jsonl': ['protocol', 'exporter-api'],
  'exporters/debug': ['protocol', 'exporter-api'],
  'exporters/elasticsearch': ['protocol', 'exporter-api'],
  'exporters/opensearch': ['protocol', 'runtime', 'exporter-api', 'exporter-elasticsearch'],
  'exporters/kafka': ['protocol', 'exporter-api'],
  'exporters/opentelemetry': ['protocol', 'runtime', 'exporter-api'],
  'exporters/postgresql': ['protocol', 'runtime', 'read-model'],
  'exporters/redis': ['protocol', 'exporter-api'],
  'exporters/webhook': ['protocol', 'exporter-api'],
  /** Of `api` the types. */
  notifications: ['protocol', 'runtime', 'api', 'exporter-api', 'exporter-webhook'],
  'connector-kafka': ['connectors', 'exporter-kafka'],
  connectors: ['protocol', 'runtime', 'xml', 'feel', 'bpmn', 'api', 'client'],
  testing: [
    'protocol',
    'runtime',
    'xml',
    'feel',
    'dmn',
    'forms',
    'bpmn',
    'engine',
    'log',
    'broker',
    'api',
    'gateway',
    'client',
    'connectors',
    'configuration',
  ],
  import: ['protocol', 'identity', 'runtime', 'feel', 'bpmn', 'engine', 'api', 'client', 'testing'],
  simulator: [
    'import',
    'protocol',
    'identity',
    'runtime',
    'xml',
    'bpmn',
    'engine',
    'log',
    'store',
    'scaling',
    'broker',
    'gateway',
    'client',
    'cluster',
    'api',
    'read-model',
    'rest',
    'server',
  ],
  server: [
    'protocol',
    'identity',
    'runtime',
    'bpmn',
    'configuration',
    'engine',
    'log',
    'store',
    'scaling',
    'broker',
    'management',
    'gateway',
    'cluster',
    'api',
    'read-model',
    'rest',
    'notifications',
    'exporter-jsonl',
    'exporter-debug',
    'exporter-elasticsearch',
    'exporter-opensearch',
    'exporter-opentelemetry',
    'exporter-postgresql',
    'exporter-webhook',
  ],
  /** Of `cluster` only the subpaths `server-program` and `reserved-port`. */
  cli: [
    'cluster',
    'exporter-postgresql',
    'protocol',
    'runtime',
    'xml',
    'feel',
    'forms',
    'dmn',
    'bpmn',
    'configuration',
    'gateway',
    'client',
    'api',
    'scaling',
    'server',
    'connectors',
    'testing',
    'import',
  ],
};
/** Every package by the name it is imported under. `grevy`, which people install, may import all. */
const PACKAGES = Object.keys(ALLOWED_IMPORTS).map((name) => name.replace('exporters/', 'exporter-'));
const PURE = ['feel', 'xml', 'dmn', 'forms', 'bpmn', 'engine', 'protocol', 'identity', 'api'];
const EXPORTERS = Object.keys(ALLOWED_IMPORTS).filter((name) => name.startsWith('exporters/'));
/**
 * Time, timers and randomness come from the `Runtime` that these are given, so that a simulation can be it.
 * `testing` is such a simulation, and waits for the application under test in real time.
 */
const ON_RUNTIME = [
  'configuration',
  'exporter-api',
  ...EXPORTERS,
  'broker',
  'log',
  'store',
  'cluster',
  'gateway',
  'scaling',
  'management',
  'read-model',
  'rest',
  'server',
  'simulator',
];

const NO_NODE_MODULES = {
  group: ['node:*', 'fs', 'path', 'crypto', 'worker_threads'],
  message: 'This code is pure: no node modules.',
};
const NO_TIMER_MODULES = {
  group: ['node:timers', 'node:timers/*', 'node:perf_hooks'],
  message: 'Time comes from the Runtime.',
};

/** REST translates into commands, as gRPC does, and knows nothing of gRPC. */
const NO_GRPC = {
  group: ['@grevy/protocol/gateway-messages/*', '@grevy/protocol/gateway.proto', '**/rpc/*', '**/grpc/*'],
  message: 'Use a command of @grevy/gateway/commands/, not a gRPC handler or message.',
};

const direction = Object.entries(ALLOWED_IMPORTS).map(([name, allowed]) => ({
  files: [`packages/${name}/src/**/*.{ts,tsx}`],
  rules: {
    'no-restricted-imports': [
      'error',
      {
        paths: PACKAGES.filter((other) => !allowed.includes(other)).map((other) => ({
          name: `@grevy/${other}`,
          message: `packages/${name} may import only: ${allowed.join(', ') || 'nothing'} (docs/ARCHITECTURE.md).`,
        })),
        patterns: [
          ...(PURE.includes(name) ? [NO_NODE_MODULES] : []),
          ...(ON_RUNTIME.includes(name) ? [NO_TIMER_MODULES] : []),
          ...(name === 'rest' ? [NO_GRPC] : []),
        ],
      },
    ],
  },
}));

/** A rule of its own, so that the restrictions of the whole package stay in force. */
const commandsWithoutTransport = {
  files: ['packages/gateway/src/commands/**/*.ts'],
  rules: {
    '@typescript-eslint/no-restricted-imports': [
      'error',
      {
        patterns: [
          {
            // The status codes are those of every transport's errors.
            group: [...NO_GRPC.group, '!**/grpc/status.js'],
            message: 'A command knows no transport: translate in rpc/.',
          },
        ],
      },
    ],
  },
};

/** The partition's core: what drives it reads the log, the clock and the disk. */
const CORE = ['packages/broker/src/core/**/*.ts', 'packages/broker/src/flow-control/**/*.ts'];
const coreDirection = {
  files: CORE,
  rules: {
    'no-restricted-imports': [
      'error',
      {
        paths: PACKAGES.filter((name) => !['protocol', 'engine'].includes(name)).map((name) => ({
          name: `@grevy/${name}`,
          message: 'The core of a partition imports only protocol and engine.',
        })),
        patterns: [
          NO_NODE_MODULES,
          {
            regex: '^\\.\\./(?!core/|flow-control/|limits\\.js$)',
            message: 'The core of a partition knows nothing of what is around it.',
          },
        ],
      },
    ],
  },
};

const PLATFORM_TIME = [
  { object: 'Math', property: 'random', message: 'Randomness comes from the Runtime.' },
  { object: 'Date', property: 'now', message: 'Time comes from the Runtime.' },
  { object: 'process', property: 'hrtime', message: 'Time comes from the Runtime.' },
];

const onRuntime = {
  files: [
    ...ON_RUNTIME.map((name) => `packages/${name}/src/**/*.ts`),
    'packages/client/src/*.ts',
    'packages/client/src/{worker,in-process}/**/*.ts',
  ],
  ignores: ['packages/client/src/{platform-runtime,backoff}.ts'],
  rules: {
    'no-restricted-globals': [
      'error',
      ...[
        'performance',
        'setTimeout',
        'setInterval',
        'setImmediate',
        'clearTimeout',
        'clearInterval',
        'clearImmediate',
      ].map((name) => ({ name, message: 'Time comes from the Runtime.' })),
    ],
    'no-restricted-properties': [
      'error',
      ...PLATFORM_TIME,
      { object: 'AbortSignal', property: 'timeout', message: 'Time comes from the Runtime.' },
    ],
    'no-restricted-syntax': [
      'error',
      {
        selector: "NewExpression[callee.name='Date'][arguments.length=0]",
        message: 'Time comes from the Runtime.',
      },
      { selector: "CallExpression[callee.name='Date']", message: 'Time comes from the Runtime.' },
    ],
  },
};

const PLANNING = ['packages/scaling/src/configuration/**/*.ts', 'packages/scaling/src/planning/**/*.ts'];
const pure = {
  files: [...PURE.map((name) => `packages/${name}/src/**/*.ts`), ...CORE, ...PLANNING],
  rules: {
    'no-restricted-globals': [
      'error',
      ...[
        'process',
        'setTimeout',
        'setInterval',
        'setImmediate',
        'queueMicrotask',
        'performance',
        'Buffer',
        'crypto',
        'fetch',
        'require',
      ].map((name) => ({
        name,
        message: 'This code is pure: the caller passes time, randomness and bytes in.',
      })),
    ],
    'no-restricted-properties': [
      'error',
      { object: 'Math', property: 'random', message: 'Randomness comes from the caller.' },
    ],
    'no-restricted-syntax': [
      'error',
      { selector: ':function[async=true]', message: 'This code is pure: no async code.' },
      { selector: 'AwaitExpression', message: 'This code is pure: no async code.' },
      { selector: "NewExpression[callee.name='Promise']", message: 'This code is pure: no async code.' },
      {
        selector: "NewExpression[callee.name='Date'][arguments.length=0]",
        message: 'The clock comes from the caller.',
      },
      {
        selector: "CallExpression[callee.object.name='Date'][callee.property.name='now']",
        message: 'The clock comes from the caller.',
      },
      { selector: "CallExpression[callee.name='Date']", message: 'The clock comes from the caller.' },
    ],
  },
};

/** What no rule of a library says. */
const HOUSE_RULES = {
  purpose: {
    meta: { type: 'suggestion', schema: [] },
    create: (context) => ({
      Program(program) {
        if (/^(#!.*\n)?\/\*\*\s/.test(context.sourceCode.text)) return;
        context.report({ node: program, message: 'A file opens with `/** what it is for */`.' });
      },
    }),
  },
  'private-members': {
    meta: { type: 'suggestion', schema: [] },
    create: (context) => ({
      'PropertyDefinition[accessibility=private], MethodDefinition[accessibility=private][kind!=constructor]'(
        node,
      ) {
        context.report({
          node,
          message: 'Private members begin with #; only parameters of constructors cannot.',
        });
      },
    }),
  },
};
const house = {
  files: ['packages/**/src/**/*.{ts,tsx}'],
  plugins: { house: { rules: HOUSE_RULES } },
  rules: { 'house/purpose': 'error', 'house/private-members': 'error' },
};

/** A statement of the read model declares the type of its rows (ADR 48). */
const typedRows = {
  files: ['packages/read-model/src/**/*.ts'],
  rules: { 'dot-notation': 'error' },
};

export default tseslint.config(
  {
    ignores: [
      '**/dist/**',
      '**/node_modules/**',
      'grevy-data/**',
      '.cache/**',
      '**/facts/**',
      'packages/grevy/{template,examples}/**',
    ],
  },
  eslint.configs.recommended,
  ...tseslint.configs.strict,
  {
    rules: {
      '@typescript-eslint/no-explicit-any': 'error',
      '@typescript-eslint/no-non-null-assertion': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      '@typescript-eslint/no-extraneous-class': 'off',
      'no-control-regex': 'off',
      eqeqeq: 'error',
    },
  },
  {
    files: ['**/*.mjs', '**/*.js'],
    languageOptions: {
      globals: {
        process: 'readonly',
        console: 'readonly',
        Buffer: 'readonly',
        performance: 'readonly',
        setTimeout: 'readonly',
        clearTimeout: 'readonly',
        setInterval: 'readonly',
        clearInterval: 'readonly',
        setImmediate: 'readonly',
        URL: 'readonly',
        AbortController: 'readonly',
        fetch: 'readonly',
        FormData: 'readonly',
        Blob: 'readonly',
        TextDecoder: 'readonly',
        TextEncoder: 'readonly',
      },
    },
  },
  house,
  typedRows,
  testImports,
  {
    files: ['**/*.test.ts'],
    rules: {
      'no-restricted-properties': [
        'error',
        ...['it', 'test'].map((object) => ({
          object,
          property: 'fails',
          message: 'List the test in packages/test-support/setup/expected-failures.ts.',
        })),
      ],
    },
  },
  ...direction,
  coreDirection,
  commandsWithoutTransport,
  onRuntime,
  outgoingHttp,
  pure,
);
