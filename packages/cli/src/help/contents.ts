/** Which commands and options the help shows first, and under which headings. Names are separated by spaces. */

export type Headings = Readonly<Record<string, string>>;

/** The commands that new users need most, which `grevy --help` shows. */
export const FIRST_COMMANDS: Headings = {
  Run: 'start dev demo env status',
  Build: 'init check preview feel deploy create publish',
  Look: 'problems processes instances instance incidents jobs tasks messages',
  Repair: 'retry resolve set-variables cancel migrate',
};

export const ALL_COMMANDS: Headings = {
  'Run servers': 'start dev demo env gateway connectors config status cluster nats notifications postgresql',
  'Build a project': 'init example check layout preview contract types feel dmn deploy',
  'Test processes': 'coverage simulate replay test-engine',
  'Start and advance instances': 'create publish request broadcast evaluate tasks wait business-id',
  'Look at what runs':
    'problems processes instances instance incidents jobs job-types messages audit secrets',
  'Repair instances':
    'retry resolve skip set-variables cancel restart suspend resume move modify migrate timers',
  'Control jobs and schedules': 'job-policy prioritize end-job release retry-now schedules',
  'Delete data': 'erase documents delete',
  'Backup and recovery': 'backup restore copy history log exporter refused',
  'Users and permissions': 'grant revoke user group role tenant mapping-rule authorization password',
  'Move to Grevy': 'import export',
  'Compatible with zbctl': 'activate complete fail throwError update set generate',
  More: 'completion version help',
};

/** The options that only `--help-all` shows, besides those of the connection. */
export const RARE_OPTIONS: Readonly<Record<string, RegExp>> = {
  start: /^--(controlled-clock|no-|records|nats-url)/,
  connectors: /^--(ehlo-name|listed-only|secret-host|webhook-(host|url|tenant))/,
  retry: /^--(variables|variable-scope|refresh)$/,
  resolve: /^--(variables|variable-scope|refresh)$/,
  'set-variables': /^--variables$/,
  'create worker': /^--(poll-|max-jobs-active)/,
  'import read': /^--(source-|index-prefix|tasklist-audience|positions|progress)/,
  'import history': /^--(source-|index-prefix)/,
  replay: /^--(source-|index-prefix)/,
};

/** Commands that do nearly the same as another one, with the command to prefer. */
export const PREFERRED: Readonly<Record<string, string>> = {
  'retry-now': '"grevy retry" for a job or an instance',
  set: '"grevy set-variables"',
  'set variables': '"grevy set-variables"',
  'create instance': '"grevy create"',
  'cancel instance': '"grevy cancel"',
  'deploy resource': '"grevy deploy"',
  'resolve incident': '"grevy resolve"',
  'update retries': '"grevy retry"',
  'complete job': '"grevy end-job" unless you have activated the job',
  'fail job': '"grevy end-job" unless you have activated the job',
  'throwError job': '"grevy end-job" unless you have activated the job',
  generate: '"grevy completion"',
  'generate completion': '"grevy completion"',
};
