// Every kind of search term, alone and within one day. `{name}` in a line stands for a sample of `pastSamplesOf`.
import { INCIDENT_TERMS, INSTANCE_TERMS, instanceSearchOf, JOB_TERMS, termsOf } from '@grevy/api/search';
import { firstDepth } from './rare-things.mjs';

/** The searches that have to read every value. Within one day, they are no exception. */
const READING_EVERYTHING = [
  'contains:{partOfClaimNo}',
  'anywhere:{email}',
  'var.customer.email={email}',
  'var.claimNo=*{partOfClaimNo}*',
  'case:{customerName}',
];

/** No index finds a tag, and a value on its own may be one. A frequent value or tag fills the page early. */
const READING_TAGS = ['find:{claimNo}', 'tag:urgent'];

const OF_INSTANCES = [
  ...READING_EVERYTHING,
  ...READING_TAGS,
  'find:water',
  'var.claimNo={claimNo}',
  'var.claimNo={startOfClaimNo}*',
  'var.cause=water',
  'var.amount>1000000',
  'state:active',
  'state:incident',
  'state:suspended',
  'state:completed',
  'state:canceled',
  'state:any',
  'process:claim',
  'tenant:<default>',
  'version:1',
  'version:2',
  'versionTag:none',
  'businessId:{claimNo}',
  'tag:portal',
  'key:{processInstanceKey}',
  'except:{processInstanceKey}',
  'parent:{processInstanceKey}',
  'parent:none',
  'element:pay',
  'element:police',
  'at:decide',
  'blocked:pay',
  'business:{claimNo}',
  'error:Bad Request',
  'cause:{causeId}',
  'jobType:send-mail',
  'started:{day}',
  'ended:{day}',
];

const OF_INCIDENTS = [
  'process:claim',
  'tenant:<default>',
  'definition:{definitionKey}',
  'element:pay',
  'error:Bad Request',
  'cause:{causeId}',
  'type:job_no_retries',
  'instance:{processInstanceKey}',
  'key:{incidentKey}',
  'job:{jobKey}',
  'created:{day}',
];

const OF_JOBS = [
  'type:write-letter',
  'state:open',
  'state:failed',
  'state:completed',
  'state:canceled',
  'state:error',
  'process:claim',
  'element:pay',
  'worker:grevy-connectors',
  'error:Bad Request',
  'retries:0',
  'priority:5',
  'instance:{processInstanceKey}',
  'key:{jobKey}',
];

const filled = (line, samples) => line.replaceAll(/\{(\w+)}/g, (_, name) => samples[name]);

/** @throws if the parser knows a term that no line has */
function requireEveryTerm(lines, terms) {
  const used = new Set(lines.flatMap((line) => termsOf(line, terms)).map(({ name }) => name));
  const missing = Object.keys(terms.named).filter((name) => !used.has(name));
  if (missing.length > 0) throw new Error(`These search terms need an example: ${missing.join(', ')}`);
  return lines;
}

/** The request of the monitor's list. It follows the first step with one for all tags if that step has left some out. */
const ofInstances = (line, { hasAllTags } = {}) => ({
  readsEverything: READING_EVERYTHING.includes(line),
  perform: (installation, samples) =>
    installation.request(
      'oli',
      `/grevy/process-instances/search${hasAllTags ? '' : `?searchDepth=${firstDepth('taggedInstances', samples)}`}`,
      {
        ...instanceSearchOf([filled(line, samples)]),
        sort: [{ field: 'startDate', order: 'DESC' }],
        page: { limit: 100 },
      },
      { 'grevy-page': 'operate' },
    ),
});

const ofCommand = (name, line) => ({
  perform: async (installation, samples) =>
    JSON.parse(await installation.command('oli', [name, filled(line, samples), '--json'])),
});

export const SEARCHES = Object.fromEntries([
  ...requireEveryTerm(OF_INSTANCES, INSTANCE_TERMS)
    .flatMap((line) => (line.endsWith('{day}') ? [line] : [line, `${line} started:{day}`]))
    .map((line) => [`Search: ${line}`, ofInstances(line)]),
  ...READING_TAGS.map((line) => [`Search among all tags: ${line}`, ofInstances(line, { hasAllTags: true })]),
  ...requireEveryTerm(OF_INCIDENTS, INCIDENT_TERMS)
    .flatMap((line) => (line.endsWith('{day}') ? [line] : [line, `${line} created:{day}`]))
    .map((line) => [`grevy incidents ${line}`, ofCommand('incidents', line)]),
  ...requireEveryTerm(OF_JOBS, JOB_TERMS).map((line) => [`grevy jobs ${line}`, ofCommand('jobs', line)]),
]);
