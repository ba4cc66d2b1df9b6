/** The settings below `grevy.jobs`. A faulty entry prevents the start, because skipping it would lift a limit. */
import type { EngineSettings } from '@grevy/engine';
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
import type { Configuration } from './configuration.js';
import { ConfigurationError } from './configuration-error.js';
import { MAX_CONFIGURED_JOB_POLICIES } from './limits.js';
import { SETTINGS } from './settings/settings.js';
import { parseDurationMs } from './values/duration.js';
import { relaxed } from './values/setting-tree.js';

const PATH = 'grevy.jobs.policies';
const DEFAULT_PATH = 'grevy.jobs.defaultBackoff';
const BACKOFF_FIELDS = ['initialDelay', 'factor', 'maxDelay'] as const;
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

/**
 * Returns the job policies from the settings.
 * @throws ConfigurationError if an entry is invalid
 */
export function configuredJobPolicies(configuration: Configuration): readonly JobPolicyValue[] {
  const entries = entriesOf(configuration);
  if (entries.size > MAX_CONFIGURED_JOB_POLICIES)
    refuse(PATH, `Expected at most ${MAX_CONFIGURED_JOB_POLICIES} entries`);
  const policies: JobPolicyValue[] = [];
  for (const [path, entry] of entries) {
    const policy = policyOf(path, entry);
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

/**
 * Returns the default job backoff from the settings, which is validated and completed like the backoff of a policy.
 * @throws ConfigurationError if it is invalid
 */
export function configuredDefaultBackoff(configuration: Configuration): EngineSettings['defaultJobBackoff'] {
  const entry: Entry = {};
  for (const { name, raw } of leavesOf(configuration, DEFAULT_PATH)) {
    const field = BACKOFF_FIELDS.find((each) => relaxed(each) === relaxed(name.replaceAll('.', '')));
    if (field === undefined || typeof raw !== 'string')
      refuse(`${DEFAULT_PATH}.${name}`, `Expected the fields ${BACKOFF_FIELDS.join(', ')}`);
    entry[`backoff.${field}`] = raw.trim();
  }
  return Object.keys(entry).length === 0 ? undefined : policyOf(DEFAULT_PATH, { ...entry, jobType: '*' });
}

/**
 * Returns notices about job durations without a unit. A bare number means milliseconds, as in all settings, but users tend to
 * mean seconds here.
 */
export function jobDurationNotices(configuration: Configuration): readonly string[] {
  return ([PATH, DEFAULT_PATH] as const).flatMap((path) =>
    leavesOf(configuration, path).flatMap(({ name, raw }) =>
      /(delay|period)$/i.test(name) && typeof raw === 'string' && /^\d+$/.test(raw.trim())
        ? `${path}.${name}: ${raw} has no unit, and means ${raw} milliseconds. Write ${raw}s for seconds, or ${raw}ms.`
        : [],
    ),
  );
}

/**
 * Returns the settings below a path. Settings from files come first, so that environment variables override them. The
 * configuration loader cannot apply that precedence itself, because it reads the same setting as `maxActive` from a file and as
 * `max.active` from the environment.
 */
function leavesOf(configuration: Configuration, path: typeof PATH | typeof DEFAULT_PATH) {
  return configuration
    .givenLeaves(SETTINGS[path])
    .toSorted((a, b) => Number(a.origin.kind !== 'file') - Number(b.origin.kind !== 'file'));
}

function entriesOf(configuration: Configuration): ReadonlyMap<string, Entry> {
  const entries = new Map<string, Entry>();
  for (const { name, raw } of leavesOf(configuration, PATH)) {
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

function policyOf(path: string, entry: Entry): JobPolicyValue {
  const definition = definitionOf(path, entry);
  const violation = jobPolicyViolation(definition);
  // The validation message names API fields that end in "Ms". The corresponding settings lack that suffix, so it is replaced with
  // "(in ms)".
  if (violation !== undefined) refuse(path, violation.replace(/Ms\b/, ' (in ms)'));
  return jobPolicyValue(definition, entry.tenantId ?? DEFAULT_TENANT_ID);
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
  const message = `${path}: ${problem}.`;
  // The setting for the default backoff is not part of a job policy, so `backoff.` and "of a job policy" are removed from its
  // messages.
  throw new ConfigurationError([
    path.startsWith(DEFAULT_PATH) ? message.replace(/backoff\.| of a job policy/g, '') : message,
  ]);
}
