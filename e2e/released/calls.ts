// Calls of the command line and of the management port as scripts made them with the released commit: every command, its
// flags, and every endpoint. `{name}` is what an earlier call has answered.

export interface Call {
  readonly program: 'grevy' | 'zbctl';
  readonly args: readonly string[];
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Remembers the first match of the output for later calls. */
  readonly keeps?: Readonly<Record<string, RegExp>>;
}

export interface Request {
  readonly method: 'GET' | 'POST' | 'DELETE';
  readonly path: string;
  readonly body?: object;
}

const grevy = (...args: readonly string[]): Call => ({ program: 'grevy', args });
const zbctl = (...args: readonly string[]): Call => ({ program: 'zbctl', args });
const KEY = { key: /"(?:processInstanceKey|key)": ?"?(\d+)/ };

/** A job of the process `order`, for a command that ends it. */
const newJob: readonly Call[] = [
  zbctl('create', 'instance', 'order', '--variables', '{"total": 1}'),
  {
    ...zbctl(
      'activate',
      'jobs',
      'work',
      '--maxJobsToActivate',
      '1',
      '--timeout',
      '5m',
      '--worker',
      'w',
      '--variables',
      'total',
    ),
    keeps: { job: /"key": ?"?(\d+)/ },
  },
];

export const CALLS: readonly Call[] = [
  // grevy
  grevy('--version'),
  grevy('-V'),
  grevy('help', 'create'),
  grevy('status', '--json'),
  grevy('deploy', '{models}/order.bpmn', '{models}/straight.bpmn', '--json'),
  { ...grevy('create', 'order', '--variables', '{"total": 9007199254740993}', '--json'), keeps: KEY },
  grevy('cancel', '{key}', '--json'),
  grevy('cancel', '{key}', '--json'),
  { ...grevy('create', 'order', '--version', '1', '--variables', '-', '--json'), input: '{"a": 1}' },
  grevy(
    'create',
    'straight',
    '--with-result',
    '--fetch-variables',
    'a',
    '--variables',
    '@{models}/a.json',
    '--json',
  ),
  grevy('create', 'none', '--json'),
  grevy('create', '--json'),
  grevy('unknown', '--json'),
  grevy('cancel', 'instance', '1', '--insecure'),
  grevy('feel', 'a + 1', '--context', '{"a": 41}', '--json'),
  grevy('feel', '> 3', '--unary', '4', '--json'),
  grevy('feel', 'now()', '--now', '2024-02-29T14:14:15+01:00[Europe/Berlin]', '--json'),
  grevy('feel', '1 +', '--json'),
  { ...grevy('feel'), input: '1 + 1' },
  {
    ...grevy('feel', '--jsonl'),
    input:
      '{"id":1,"expression":"a + 1","context":{"a":41}}\n{"id":2,"kind":"unary","expression":"> 3","input":4}\n',
  },
  { ...grevy('feel', '--jsonl'), input: 'hello\n' },
  grevy('dmn', '{models}/discount.dmn', '--json'),
  grevy(
    'dmn',
    '{models}/discount.dmn',
    '--decision',
    'discount',
    '--context',
    '{"total": 200}',
    '--audit',
    '--json',
  ),
  { ...grevy('dmn', '--jsonl'), input: '{"id":"1","xml":"<x/>","decision":"d","context":{}}\n' },
  ...['bash', 'fish', 'powershell', 'zsh'].map((shell) => grevy('completion', shell)),
  // zbctl
  zbctl('version'),
  zbctl('status', '-o', 'json'),
  zbctl('status', '--output', 'json', '--requestTimeout', '5s'),
  zbctl('deploy', '{models}/order.bpmn'),
  {
    ...zbctl('deploy', 'resource', '{models}/discount.dmn', '--resourceNames', 'renamed.dmn'),
    keeps: { graph: /"decisionRequirementsKey": ?"?(\d+)/ },
  },
  { ...zbctl('create', 'instance', 'order', '--version', '1', '--variables', '{"total": 1}'), keeps: KEY },
  zbctl('set', 'variables', '{key}', '--variables', '{"b": 2}', '--local'),
  zbctl('cancel', 'instance', '{key}'),
  zbctl('cancel', 'instance', '{key}'),
  zbctl('create', 'instance', 'straight', '--withResult', '--variables', '{"a": 1}'),
  zbctl('create', 'instance', 'straight', '--withResult=a', '--variables', '{"a": 1, "b": 2}'),
  zbctl('activate', 'jobs', 'work', '--maxJobsToActivate', '100'),
  ...newJob,
  zbctl('update', 'retries', '{job}', '--retries', '2'),
  zbctl('update', 'timeout', '{job}', '--timeout', '1m'),
  zbctl('complete', 'job', '{job}', '--variables', '{"done": true}'),
  ...newJob,
  zbctl(
    'fail',
    'job',
    '{job}',
    '--retries',
    '1',
    '--errorMessage',
    'no',
    '--retryBackoff',
    '10ms',
    '--variables',
    '{}',
  ),
  ...newJob,
  zbctl('throwError', 'job', '{job}', '--errorCode', 'E', '--errorMessage', 'no', '--variables', '{}'),
  zbctl('resolve', 'incident', '1'),
  zbctl(
    'publish',
    'message',
    'paid',
    '--correlationKey',
    'a',
    '--messageId',
    'm',
    '--ttl',
    '1m',
    '--variables',
    '{}',
  ),
  zbctl('publish', 'message', 'paid', '--correlationKey', 'a', '--messageId', 'm'),
  zbctl('broadcast', 'signal', 'alarm', '--variables', '{}'),
  zbctl('evaluate', 'decision', 'discount', '--variables', '{"total": 200}'),
  zbctl('delete', 'resource', '{graph}'),
  zbctl('create', 'instance', 'order', '--variables', '{"total": 7}'),
  zbctl(
    ...[
      'create',
      'worker',
      'work',
      '--handler',
      'cat',
      '--maxJobsHandle',
      '1',
      '--maxJobsActive',
      '1',
      '--name',
      'w',
    ],
    ...['--concurrency', '1', '--pollInterval', '10ms', '--pollThreshold', '0.5', '--timeout', '1m'],
  ),
  zbctl('completion', 'bash'),
  zbctl('create', 'instance'),
  zbctl('status', '--unknown'),
];

const OF_ZBCTL = [
  ...[
    'activate jobs',
    'broadcast signal',
    'cancel instance',
    'complete job',
    'create instance',
    'create worker',
  ],
  ...[
    'delete resource',
    'deploy resource',
    'evaluate decision',
    'fail job',
    'publish message',
    'resolve incident',
  ],
  ...['set variables', 'throwError job', 'update retries', 'update timeout'],
];

/** Their help texts name their flags. */
export const COMMANDS: readonly string[] = [
  ...[
    '',
    ' start',
    ' config',
    ' status',
    ' deploy',
    ' create',
    ' cancel',
    ' feel',
    ' dmn',
    ' activate jobs',
  ].map((words) => `grevy${words}`),
  ...['', ' status', ' version', ' deploy', ...OF_ZBCTL.map((words) => ` ${words}`)].map(
    (words) => `zbctl${words}`,
  ),
];

const get = (path: string): Request => ({ method: 'GET', path });
const post = (path: string, body?: object): Request => ({ method: 'POST', path, ...(body && { body }) });

/** With all endpoints switched on. */
export const REQUESTS: readonly Request[] = [
  ...['/startup', '/ready', '/health'].map(get),
  ...['', '/startup', '/readiness', '/liveness'].map((group) => get(`/actuator/health${group}`)),
  get('/actuator/partitions'),
  ...['pauseProcessing', 'resumeProcessing', 'pauseExporting', 'softPauseExporting', 'resumeExporting'].map(
    (name) => post(`/actuator/partitions/${name}`),
  ),
  post('/actuator/partitions/takeSnapshot'),
  post('/actuator/partitions/prepareUpgrade'),
  post('/actuator/partitions/resumeProcessing'),
  post('/actuator/exporting/pause'),
  post('/actuator/exporting/pause?soft=true'),
  post('/actuator/exporting/resume'),
  post('/actuator/banning/2251799813685249'),
  ...['', '/remote', '/client'].map((side) => get(`/actuator/jobstreams${side}`)),
  get('/actuator/loggers'),
  post('/actuator/loggers/grevy.broker', { configuredLevel: 'DEBUG' }),
  get('/actuator/loggers/grevy.broker'),
  post('/actuator/loggers/grevy.broker', { configuredLevel: null }),
  get('/actuator/clock'),
  post('/actuator/clock/pin', { epochMilli: 1_800_000_000_000 }),
  post('/actuator/clock/add', { offsetMilli: 1_000 }),
  { method: 'DELETE', path: '/actuator/clock' },
  post('/actuator/rebalance'),
  get('/actuator/backups'),
  get('/actuator/none'),
  get('/none'),
];
