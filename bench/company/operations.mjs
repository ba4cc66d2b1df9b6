// The everyday operations of the company. Each is performed by somebody whose role allows it.
import { randomClaim, stepsOf, untilJobsAreDone } from './cases.mjs';
import { ADMIN_PAGE, MONITOR_PAGES, TASK_LIST_PAGES } from './pages.mjs';
import { auditArguments } from './rare-things.mjs';

const LISTS = [
  'status',
  'processes',
  'instances',
  'incidents',
  'jobs',
  'job-types',
  'messages',
  'tasks',
  'schedules',
];

const PAGES_READING_EVERYTHING = ['instances by part of a value'];

const page = (username, requestsOf) => ({
  perform: (installation, samples) =>
    Promise.all(requestsOf(samples).map(([path, body]) => installation.request(username, path, body))),
});

const command = (username, argsOf, exitCodes) => ({
  perform: (installation, samples) => installation.command(username, argsOf(samples), exitCodes),
});

/**
 * The work includes the jobs that follow, and the history of it all. Each kind of work therefore waits until a search shows its
 * effect. Otherwise, timing would decide whether that history is counted for this operation, for the next one or for none.
 */
const work = (perform) => ({
  async perform(installation, samples) {
    await perform(stepsOf(installation), samples);
    await untilJobsAreDone(installation);
  },
});

const named = (prefix, entries) => Object.fromEntries(entries.map(([name, each]) => [prefix + name, each]));

export const OPERATIONS = {
  ...named(
    'Monitor: ',
    Object.entries(MONITOR_PAGES).map(([name, requestsOf]) => [
      name,
      { ...page('oli', requestsOf), readsEverything: PAGES_READING_EVERYTHING.includes(name) },
    ]),
  ),
  ...named(
    'Task list: ',
    Object.entries(TASK_LIST_PAGES).map(([name, opening]) => [name, page(...opening)]),
  ),
  'Admin page': page('admin', ADMIN_PAGE),
  ...named(
    'grevy ',
    LISTS.map((name) => [name, command('oli', () => [name])]),
  ),
  'grevy audit': command('oli', auditArguments),
  'grevy documents': command('admin', () => ['documents']),
  // The command exits with 1 because there are incidents.
  'grevy problems': command('oli', () => ['problems'], [0, 1]),
  'grevy instance': command('oli', ({ incident }) => ['instance', incident.processInstanceKey]),
  'grevy deploy --dry-run': {
    ...command('admin', ({ nextRelease }) => ['deploy', '--dry-run', nextRelease]),
    isOnce: true,
  },
  'Dry run of a migration of 30 instances': page(
    'admin',
    ({ newestKeys, definitionKey, otherDefinitionKey }) => [
      [
        '/grevy/process-instances/migration-dry-run',
        {
          filter: { processInstanceKey: { $in: newestKeys }, processDefinitionKey: definitionKey },
          targetProcessDefinitionKey: otherDefinitionKey,
          mappingInstructions: [],
        },
      ],
    ],
  ),
  // Each item is assessed by a process of its own, so the number of items is the same in all measurements.
  'A start with its jobs': work(async ({ report, untilPassed }) =>
    untilPassed(await report(randomClaim('DE', 2)), 'screen'),
  ),
  'A message with a document': work(async ({ startAt, sendReceipts, untilPassed }) => {
    const claim = randomClaim();
    const instance = await startAt('await-docs', claim);
    await sendReceipts(claim);
    await untilPassed(instance, 'await-docs');
  }),
  'A decision with its payment': work(async ({ startAt, decide, untilPassed }) => {
    const instance = await startAt('decide');
    await decide(instance, 'pay');
    await untilPassed(instance, 'paid');
  }),
  'A correction': work(({ correctPayout }, { incident }) => correctPayout(incident)),
  'A backup': { ...command('admin', () => ['backup', 'create']), isOnce: true, readsEverything: true },
};
