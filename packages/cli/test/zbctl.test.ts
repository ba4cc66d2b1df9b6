// The errors, help and completion of zbctl, none of which needs a gateway.
import { describe, expect, it } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { suggestionsFor } from '../src/zbctl/suggestions.js';

const zbctl = (...args: readonly string[]) => run('zbctl', args);

describe('the errors of zbctl', () => {
  const usage = (command: string): string => `Usage:\n  zbctl ${command} [flags]\n`;
  it.each([
    ['cancel instance', 'expects key as only positional argument', usage('cancel instance <key>')],
    [
      'cancel instance abc',
      'invalid argument "abc" for "key": strconv.ParseInt: parsing "abc": invalid syntax',
      usage('cancel instance <key>'),
    ],
    [
      'complete job 9223372036854775808',
      'invalid argument "9223372036854775808" for "key": strconv.ParseInt: parsing "9223372036854775808": value out of range',
      usage('complete job <key>'),
    ],
    ['create instance', 'accepts 1 arg(s), received 0', usage('create instance <processId or processKey>')],
    [
      'deploy resource',
      'requires at least 1 arg(s), only received 0',
      usage('deploy resource <resourcePath>...'),
    ],
    ['cancel instance 1 2', 'expects key as only positional argument', 'Usage:'],
    ['broadcast signal a b', 'accepts 1 arg(s), received 2', 'Usage:'],
    ['version x', 'unknown command "x" for "zbctl version"', usage('version')],
    ['completion zsh x', 'unknown command "x" for "zbctl completion zsh"', usage('completion zsh')],
    ['generate completion x', 'unknown command "x" for "zbctl generate completion"', 'Usage:'],
    ['status extra', 'unknown command "extra" for "zbctl status"', usage('status')],
    ['status --bogus', 'unknown flag: --bogus', usage('status')],
    ['status -x', "unknown shorthand flag: 'x' in -x", usage('status')],
    ['set variables 5 --variables', 'flag needs an argument: --variables', usage('set variables <key>')],
    [
      'update retries 4 --retries abc',
      'invalid argument "abc" for "--retries" flag: strconv.ParseInt: parsing "abc": invalid syntax',
      usage('update retries <key>'),
    ],
    [
      'create instance p --version 99999999999',
      'invalid argument "99999999999" for "--version" flag: strconv.ParseInt: parsing "99999999999": value out of range',
      usage('create instance <processId or processKey>'),
    ],
    [
      'status --requestTimeout 5',
      'invalid argument "5" for "--requestTimeout" flag: time: missing unit in duration "5"',
      usage('status'),
    ],
    [
      'status --insecure=maybe',
      'invalid argument "maybe" for "--insecure" flag: strconv.ParseBool: parsing "maybe": invalid syntax',
      usage('status'),
    ],
  ])('%s: with the usage', async (line, message, usageStart) => {
    const { stderr, stdout, exitCode } = await zbctl(...line.split(' '));
    expect(stderr.startsWith(`Error: ${message}\n${usageStart}`), stderr).toBe(true);
    expect([stdout, exitCode]).toEqual(['', 1]);
  });

  it.each([
    ['generate completion --shell x', 'Error: Generating completion for shellxnot supported\n'],
    ['deploy . --resourceNames a', 'Error: read .: is a directory\n'],
    ['complet', expect.stringContaining('Did you mean this?\n\tcomplete\n\tcompletion\n\n')],
    ['_complete', expect.stringContaining('Did you mean this?\n\tcomplete\n\n')],
    ['complete job 5 --variables []', expect.stringContaining('it is an array')],
    ['complete job 5 --variables true', expect.stringContaining('it is a boolean')],
    ['complete job 5 --variables {', expect.stringMatching(/"\{": .* JSON at position 1/)],
    ['fail job 5', 'Error: required flag(s) "retries" not set\n'],
    ['publish message m', 'Error: required flag(s) "correlationKey" not set\n'],
    ['set variables 5', 'Error: required flag(s) "variables" not set\n'],
    ['foo', 'Error: unknown command "foo" for "zbctl"\nRun \'zbctl --help\' for usage.\n'],
    ['deploy x y --resourceNames a,b,c', 'Error: there are more resource names (3) than process paths (2)\n'],
    [
      'deploy resource x --resourceNames a,b',
      'Error: there are more resource names (2) than resource paths (1)\n',
    ],
    ['deploy resource none.bpmn --resourceNames a', 'Error: open none.bpmn: no such file or directory\n'],
    [
      'set variables 5 --variables 7',
      'Error: parameter "variables" requires a JSON object, got "7": it is a number\n',
    ],
  ])('%s: without the usage', async (line, stderr) => {
    expect(await zbctl(...line.split(' '))).toEqual({ exitCode: 1, stdout: '', stderr });
  });

  it('an unreadable file is a log line', async () => {
    const { stderr, exitCode } = await zbctl('deploy', 'resource', 'none.bpmn');
    expect(stderr).toMatch(/^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d open none\.bpmn: no such file or directory\n$/);
    expect(exitCode).toBe(1);
  });

  it('variables that are neither JSON nor a file say both', async () => {
    const { stderr } = await zbctl('broadcast', 'signal', 's', '--variables', 'nope');
    expect(stderr).toMatch(
      /^Error: invalid --variables passed\. Invalid file or parameter "variables" requires a JSON object, got "nope": /,
    );
  });

  it.each(['create', 'create foo', '', '--help', 'help create', 'deploy --help'])(
    '"zbctl %s" prints help and is no error',
    async (line) => {
      const { stdout, stderr, exitCode } = await zbctl(...line.split(' ').filter((word) => word !== ''));
      expect(stdout).toContain('Available Commands:\n');
      expect([stderr, exitCode]).toEqual(['', 0]);
    },
  );
});

describe('completion', () => {
  it.each([
    [
      ['create', ''],
      ['instance', 'worker'],
    ],
    [['status', '--o'], ['--output']],
    [['status', '-o', 'j'], ['json']],
    [['de'], ['delete', 'deploy']],
    [['_'], []],
    [['--h'], ['--help', '--host']],
    [['--host', 'update', 'create', 'other', 'w'], ['worker']],
    [['--host=a', 'create', '--insecure', 'worker', '--max'], ['--maxJobsActive']],
    [['--host', ''], []],
    [['--insec'], ['--insecure']],
    [['deploy', 'resource', 'file'], []],
  ])('of %j', async (words, candidates) => {
    const { stdout } = await zbctl('__complete', '--', ...words);
    expect(
      stdout
        .split('\n')
        .filter((line) => line !== '')
        .map((line) => line.split('\t')[0]),
    ).toEqual(candidates);
  });

  it('describes each candidate', async () => {
    expect((await zbctl('__complete', 'dep')).stdout).toBe('deploy\tDeploy files\n');
    expect((await run('grevy', ['__complete', 'user'])).stdout).toBe('user\tManage users\n');
  });

  it('is the same for grevy', async () => {
    const script = (await zbctl('completion', 'bash')).stdout.replaceAll('zbctl', 'grevy');
    expect((await run('grevy', ['generate', 'completion'])).stdout).toBe(script);
    expect((await run('grevy', ['completion', 'csh'])).stderr).toContain('Shells are');
  });

  it.each(['bash', 'zsh', 'fish', 'powershell'])('has a script for %s', async (shell) => {
    const { stdout, exitCode } = await zbctl('completion', shell);
    expect(exitCode).toBe(0);
    expect(stdout).toContain('__complete --');
    const generated = await zbctl('generate', 'completion', '--shell', shell);
    expect(generated.stdout).toBe(stdout);
    const plain = await zbctl('completion', shell, '--no-descriptions');
    expect([plain.stderr, plain.stdout === stdout]).toEqual(['', shell === 'bash']);
  });
});

it.each([
  ['version', /^zbctl \d\S+ \(commit: grevy-/],
  [
    'help',
    /\nUsage:\n {2}zbctl \[command\]\n\nAvailable Commands:\n {2}activate {4}Activate jobs\n(?!.*Global).*about a command.\n$/s,
  ],
  ['completion', /\nUsage:\n {2}zbctl completion \[command\]\n\n/],
  [
    'completion bash -h',
    /\n {2}zbctl completion bash\n\nFlags:\n.*\n\nGlobal Flags:\n +--address (?!.*about a command)/s,
  ],
  ['help create worker x', /^Starts the handler(?!.*maxJobsHandle).*\(default 5m0s\)/s],
  ['help x', /^Unknown help topic \[`x`\]\nUsage:(?!.*help for zbctl)/s],
  ['-- version', /^zbctl is a command-line client/],
  ['-ojson status -h', /^Show the state/],
  [
    'create instance -h',
    `Flags:
  -h, --help                     help for instance
      --variables string         Variables, a JSON object (default "{}")
      --version int32            Version of the process; -1 is the latest (default -1)
      --withResult strings[= ]   Wait for the result; the names of variables limit it to these\n`,
  ],
])('"zbctl %s" has the layout of the original', async (line, text) => {
  const { stdout, stderr } = await zbctl(...line.split(' '));
  expect(stdout + stderr).toMatch(text);
});

it('suggests a name that begins with the text, or differs in at most two letters', () => {
  const near = ['ST', 'atus', 'xxstatus', 'statusxx', 'sxatux', 'sttu'];
  const far = ['tus', 'xxxstatus', 'statusxxx', 'sxxxus', 'sau'];
  expect([...near, ...far].filter((text) => suggestionsFor(text, ['Status']).length > 0)).toEqual(near);
  expect(suggestionsFor('a', ['b', 'a'])).toEqual(['a', 'b']);
});
