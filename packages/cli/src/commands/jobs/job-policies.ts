/** `grevy job-policy`: lists, sets, pauses, resumes and deletes job policies. */
import type { Items, JobPolicy, SearchPage } from '@grevy/api';
import { formatPolicy, formatPolicyName, hasSameScope, type PolicyScope } from '@grevy/api/job-policy-words';
import { DEFAULT_TENANT_ID, type JobPolicyDefinition } from '@grevy/protocol';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import { durationArgument } from '../../terminal/duration-argument.js';
import { UsageFailure } from '../../terminal/failure.js';
import { type OutputOptions, printResult } from '../../terminal/output.js';
import type { Column } from '../../terminal/table.js';
import { printItems } from '../listing.js';
import { TENANT_COLUMN } from '../tenant-column.js';
import { formatText } from '../../terminal/format-text.js';

const PATH = '/grevy/job-policies';

const CHANGES = {
  pause: { pathEnd: 'pause', done: 'Paused' },
  resume: { pathEnd: 'resumption', done: 'Resumed' },
  delete: { pathEnd: 'deletion', done: 'Deleted the policy of' },
} as const;

const COLUMNS: readonly Column<JobPolicy>[] = [
  { title: 'TYPE', cell: (row) => row.jobType },
  TENANT_COLUMN,
  { title: 'PROCESS', cell: (row) => row.processDefinitionId ?? '' },
  { title: 'ELEMENT', cell: (row) => row.elementId ?? '' },
  { title: 'POLICY', cell: formatPolicy },
];

export interface ScopeOptions extends OutputOptions {
  readonly process?: string;
  readonly element?: string;
  readonly tenant?: string;
}

const FIELD_FLAGS = ['backoff', 'backoffFactor', 'maxBackoff', 'maxTimeouts', 'maxActive', 'rate'] as const;

type PolicyOptions = ScopeOptions & Readonly<Partial<Record<(typeof FIELD_FLAGS)[number], string>>>;

export async function listPolicies(rest: RestClient, options: OutputOptions): Promise<void> {
  printItems(await rest.send<Items<JobPolicy>>('GET', PATH), 'job policies', COLUMNS, options);
}

/** Creates or updates a job policy. The request omits `paused`, so it cannot undo a concurrent pause. */
export async function setPolicy(type: string, rest: RestClient, options: PolicyOptions): Promise<void> {
  if (FIELD_FLAGS.every((flag) => options[flag] === undefined))
    throw new UsageFailure('Name a field to change, such as --max-active 5; --help lists them');
  const scope = scopeOf(type, options);
  const { items } = await rest.send<Items<JobPolicy>>('GET', PATH);
  const stored = items.find((each) => hasSameScope(each, scope));
  const policy = await rest
    .send<JobPolicy>('PUT', PATH, {
      ...scope,
      backoff: backoffOf(options, stored),
      maxTimeouts: edited(stored?.maxTimeouts, options.maxTimeouts, numberOf),
      maxActive: edited(stored?.maxActive, options.maxActive, numberOf),
      rate: edited(stored?.rate, options.rate, rateOf),
    })
    .catch(suggestProcess(scope));
  printResult(
    options,
    formatText(`${formatPolicyName(policy)}: ${formatPolicy(policy) || 'no policy'}`),
    policy,
  );
  if (options.json !== true) await warnOfTypo(scope, rest);
}

export async function changePolicy(
  change: keyof typeof CHANGES,
  type: string,
  rest: RestClient,
  options: ScopeOptions,
): Promise<void> {
  const { pathEnd, done } = CHANGES[change];
  const scope = scopeOf(type, options);
  const policy = await rest.send<JobPolicy>('POST', `${PATH}/${pathEnd}`, scope).catch(suggestProcess(scope));
  printResult(options, formatText(`${done} ${formatPolicyName(policy)}`), policy);
  if (options.json !== true) await (change === 'pause' ? warnOfTypo : warnOfOtherPauses)(scope, rest);
}

function suggestProcess({ processDefinitionId }: PolicyScope): (error: unknown) => never {
  return (error) => {
    if (
      error instanceof RestFailure &&
      processDefinitionId === null &&
      error.errorReason?.kind === 'CHANGE_FORBIDDEN'
    )
      error.message +=
        '\nA whole job type needs this permission on all processes. Name your process with --process ID.';
    throw error;
  };
}

/** Warns if no job matches the policy. The change has already succeeded, so a failure of this search is ignored. */
async function warnOfTypo({ jobType: type, ...place }: PolicyScope, rest: RestClient): Promise<void> {
  const search = { filter: { type, ...place }, page: { limit: 1 } };
  const found = await rest.send<SearchPage<unknown>>('POST', '/jobs/search', search).catch(() => undefined);
  if (found?.items.length === 0) process.stderr.write('No job matches this policy so far.\n');
}

async function warnOfOtherPauses({ jobType, tenantId }: PolicyScope, rest: RestClient): Promise<void> {
  const found = await rest.send<Items<JobPolicy>>('GET', PATH).catch(() => undefined);
  if (found?.items.some((each) => each.paused && each.jobType === jobType && each.tenantId === tenantId))
    process.stderr.write('Another policy still pauses jobs of this type; see "grevy job-policy list".\n');
}

function scopeOf(jobType: string, { tenant, process, element }: ScopeOptions): PolicyScope {
  if (element !== undefined && process === undefined) throw new UsageFailure('--element needs --process');
  if (tenant === '') throw new UsageFailure('--tenant needs the ID of a tenant');
  return {
    tenantId: tenant ?? DEFAULT_TENANT_ID,
    jobType,
    processDefinitionId: process ?? null,
    elementId: element ?? null,
  };
}

function edited<Value>(
  stored: Value | null | undefined,
  flag: string | undefined,
  parse: (text: string) => Value,
): Value | undefined {
  if (flag === undefined) return stored ?? undefined;
  return flag === 'none' ? undefined : parse(flag);
}

function backoffOf(
  { backoff, backoffFactor, maxBackoff }: PolicyOptions,
  stored: JobPolicy | undefined,
): JobPolicyDefinition['backoff'] {
  const initialDelayMs = edited(stored?.backoff?.initialDelayMs, backoff, durationArgument);
  if (initialDelayMs === undefined) {
    if ((backoffFactor ?? maxBackoff) === undefined) return undefined;
    throw new UsageFailure('--backoff-factor and --max-backoff need a --backoff');
  }
  return {
    initialDelayMs,
    factor: edited(stored?.backoff?.factor, backoffFactor, numberOf),
    maxDelayMs: edited(stored?.backoff?.maxDelayMs, maxBackoff, durationArgument),
  };
}

function numberOf(text: string): number {
  if (/^\d{1,15}(\.\d+)?$/.test(text)) return Number(text);
  throw new UsageFailure(`Expected a number or "none", but got "${text}"`);
}

/** Parses a rate such as `100/1m`, which may be shortened to `100/m`. */
function rateOf(text: string): NonNullable<JobPolicy['rate']> {
  const [, activations, period] = /^(\d+)\/(.+)$/.exec(text) ?? [];
  if (activations === undefined || period === undefined)
    throw new UsageFailure(`Expected a rate such as 100/1m, but got "${text}"`);
  return {
    activations: numberOf(activations),
    periodMs: durationArgument(/^[a-z]+$/.test(period) ? `1${period}` : period),
  };
}
