/** The setting `grevy.jobs.policies`. A faulty entry prevents the start, because skipping it would lift a limit. */
import {
  type Configuration,
  ConfigurationError,
  parseDurationMs,
  relaxed,
  SETTINGS,
} from '@grevy/configuration';
import { MAX_JOB_POLICIES_PER_TYPE } from '@grevy/engine/limits';
import {
  DEFAULT_TENANT_ID,
  type JobPolicyDefinition,
  jobPolicyId,
  jobPolicyValue,
  type JobPolicyValue,
  jobPolicyViolation,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_CONFIGURED_JOB_POLICIES } from '../limits.js';

const PATH = 'grevy.jobs.policies';
const FIELDS = [
  'jobType',
  'tenantId',
  'processDefinitionId',
  'elementId',
  'backoff.initialDelay',
  'backoff.factor',
  'backoff.maxDelay',
  'maxTimeouts',
  'paused',
  'maxActive',
  'rate.activations',
  'rate.period',
] as const;

type Field = (typeof FIELDS)[number];
type Entry = Partial<Record<Field, string>>;

/** @throws ConfigurationError */
export function configuredJobPolicies(configuration: Configuration): readonly JobPolicyValue[] {
  const entries = entriesOf(configuration);
  if (entries.size > MAX_CONFIGURED_JOB_POLICIES)
    refuse(PATH, `Expected at most ${MAX_CONFIGURED_JOB_POLICIES} entries`);
  const policies: JobPolicyValue[] = [];
  for (const [path, entry] of entries) {
    const definition = definitionOf(path, entry);
    const violation = jobPolicyViolation(definition);
    // The settings take durations with a unit, so their names do not end in "Ms".
    if (violation !== undefined) refuse(path, violation.replace(/Ms\b/, ' (in ms)'));
    const policy = jobPolicyValue(definition, entry.tenantId ?? DEFAULT_TENANT_ID);
    const ofType = policies.filter(
      (each) => each.jobType === policy.jobType && each.tenantId === policy.tenantId,
    );
    if (ofType.some((each) => jobPolicyId(each) === jobPolicyId(policy)))
      refuse(path, 'Another entry has the same job type, tenant, process and element');
    if (ofType.length >= MAX_JOB_POLICIES_PER_TYPE)
      refuse(path, `Expected at most ${MAX_JOB_POLICIES_PER_TYPE} policies for one job type`);
    policies.push(policy);
  }
  return policies;
}

/** An environment variable splits `maxActive` into two names, so it has to override the file here. */
function entriesOf(configuration: Configuration): ReadonlyMap<string, Entry> {
  const entries = new Map<string, Entry>();
  const leaves = configuration
    .givenLeaves(SETTINGS[PATH])
    .toSorted((a, b) => Number(a.origin.kind !== 'file') - Number(b.origin.kind !== 'file'));
  for (const { name, raw } of leaves) {
    const [index = '', ...words] = name.split('.');
    const field = FIELDS.find((each) => relaxed(each.replace('.', '')) === relaxed(words.join('')));
    if (field === undefined || !/^\d+$/.test(index))
      refuse(`${PATH}.${name}`, `Expected a list of entries with the fields ${FIELDS.join(', ')}`);
    if (typeof raw !== 'string' || raw.trim() === '') refuse(`${PATH}.${name}`, 'Expected one value');
    const path = `${PATH}.${index}`;
    entries.set(path, { ...entries.get(path), [field]: raw.trim() });
  }
  return entries;
}

function definitionOf(path: string, entry: Entry): JobPolicyDefinition {
  const has = (prefix: string) => Object.keys(entry).some((field) => field.startsWith(prefix));
  const optional = <Value>(field: Field, parse: (text: string) => Value): Value | undefined => {
    const text = entry[field];
    try {
      return text === undefined ? undefined : parse(text);
    } catch (error) {
      return refuse(`${path}.${field}`, messageOf(error));
    }
  };
  const required = <Value>(field: Field, parse: (text: string) => Value): Value =>
    optional(field, parse) ?? refuse(path, `${field} is missing`);
  const paused = entry.paused?.toLowerCase() ?? 'false';
  if (paused !== 'true' && paused !== 'false') refuse(`${path}.paused`, 'Expected true or false');
  return {
    jobType: required('jobType', String),
    processDefinitionId: entry.processDefinitionId,
    elementId: entry.elementId,
    ...(has('backoff.') && {
      backoff: {
        initialDelayMs: required('backoff.initialDelay', parseDurationMs),
        factor: optional('backoff.factor', Number),
        maxDelayMs: optional('backoff.maxDelay', parseDurationMs),
      },
    }),
    maxTimeouts: optional('maxTimeouts', Number),
    paused: paused === 'true',
    maxActive: optional('maxActive', Number),
    ...(has('rate.') && {
      rate: {
        activations: required('rate.activations', Number),
        periodMs: required('rate.period', parseDurationMs),
      },
    }),
  };
}

function refuse(path: string, problem: string): never {
  throw new ConfigurationError([`${path}: ${problem}.`]);
}
