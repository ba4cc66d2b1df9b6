/**
 * Injects the values of secrets into a job just before it goes to a worker, so that no partition ever sees them (spec 36 §7, ADR
 * 225).
 * Invariant: a job either gets all its secrets, or reaches no worker and is returned to its partition.
 */
import {
  documentEntries,
  documentFromEntries,
  INJECTED_SECRETS_HEADER,
  type InjectedSecret,
  type JobValue,
  jsonString,
  type Key,
  NO_SECRET_PLACES,
  type PushedJob,
  replaceStrings,
  SECRET_REFERENCE_PREFIX,
  type SecretPlace,
  secretReferenceOf,
  stringAt,
} from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { fitIntoMessage } from '../jobs/response-size.js';
import type { UndeliveredJobs } from '../jobs/undelivered-jobs.js';
import { MAX_JOBS_WITH_SECRETS, MAX_JOBS_WITHOUT_SECRETS, SECRET_BACKOFF_MS } from '../limits.js';
import { NO_MASK, ReportMask } from './report-mask.js';
import type { NamedValue } from './secret-source.js';
import type { SecretStore } from './secret-store.js';

/** The values of secrets, by name. */
type Values = ReadonlyMap<string, string>;

export function needsSecrets({ job }: PushedJob): boolean {
  return job.secretPlaces.length > 0;
}

export class JobSecrets {
  readonly #given = new BoundedMap<Key, readonly NamedValue[]>(MAX_JOBS_WITH_SECRETS);
  /**
   * The keys of recently activated jobs that have no secrets. When `newer` is full, it replaces `older`. Dropping a whole set is
   * cheaper than evicting single keys, as a `BoundedMap` does.
   */
  #withoutSecrets = { newer: new Set<Key>(), older: new Set<Key>() };
  readonly #store: SecretStore;
  readonly #undelivered: UndeliveredJobs;
  readonly #maxMessageBytes: number;

  constructor(store: SecretStore, undelivered: UndeliveredJobs, maxMessageBytes: number) {
    this.#store = store;
    this.#undelivered = undelivered;
    this.#maxMessageBytes = maxMessageBytes;
  }

  /**
   * Remembers that an activated job has no secrets. When its worker reports the outcome, the gateway then need not ask the
   * partition about them.
   */
  activated(job: PushedJob): void {
    if (!this.#store.isInUse || needsSecrets(job)) return;
    const { newer } = this.#withoutSecrets;
    if (newer.add(job.key).size >= MAX_JOBS_WITHOUT_SECRETS / 2)
      this.#withoutSecrets = { newer: new Set(), older: newer };
  }

  /**
   * Returns the job with its secrets injected, or undefined if that failed and the job was yielded or got an incident. Never
   * rejects.
   */
  async inject<Job extends PushedJob>(activated: Job): Promise<Job | undefined> {
    if (!needsSecrets(activated)) return activated;
    const { key, job } = activated;
    const overwritten = job.secretPlaces.find(({ path, text }) => stringAt(job.variables, path) !== text);
    if (overwritten !== undefined) return this.#raiseIncident(activated, overwrittenMessage(overwritten));
    const values = await this.#valuesOf(activated);
    if (values === undefined) return undefined;
    const injected = { ...activated, job: withValues(job, values) };
    if (fitIntoMessage([injected], this.#maxMessageBytes).fitting.length === 0) {
      const references = [...values.keys()].map(secretReferenceOf).join(', ');
      const message = `With the values of ${references}, the job is larger than the message size of ${this.#maxMessageBytes} bytes.`;
      return this.#raiseIncident(activated, message);
    }
    // The secret values from earlier activations of this job stay in the list of values to mask. A worker from an earlier
    // activation may still complete or fail the job with a text that contains those values.
    const earlier = this.#given.get(key)?.filter(([name, value]) => values.get(name) !== value) ?? [];
    this.#given.set(key, [...values, ...earlier]);
    return injected;
  }

  /**
   * Returns the mask for the secret values that this gateway has injected into a job, or undefined if it does not remember the
   * job.
   */
  maskOf(jobKey: Key): ReportMask | undefined {
    const values = this.#given.get(jobKey);
    if (values !== undefined) return new ReportMask(values);
    const { newer, older } = this.#withoutSecrets;
    return newer.has(jobKey) || older.has(jobKey) ? NO_MASK : undefined;
  }

  async #valuesOf(activated: PushedJob): Promise<Values | undefined> {
    const { secretPlaces, tenantId } = activated.job;
    const names = new Set(secretPlaces.flatMap(({ references }) => references.map(({ name }) => name)));
    const outcomes = await Promise.all(
      [...names].map(async (name) => [name, await this.#store.resolveIfLoaded(name, tenantId)] as const),
    );
    const values = new Map<string, string>();
    const failures: string[] = [];
    for (const [name, outcome] of outcomes) {
      if (outcome?.kind === 'value') values.set(name, outcome.value);
      else if (outcome !== undefined)
        failures.push(`Failed to resolve secret '${secretReferenceOf(name)}': ${outcome.reason}.`);
    }
    if (failures.length > 0) return this.#raiseIncident(activated, failures.join('\n'));
    if (values.size === names.size) return values;
    this.#undelivered.yieldJobs([activated], 'SECRETS_NOT_LOADED', { retryBackoff: SECRET_BACKOFF_MS });
    return undefined;
  }

  #raiseIncident(activated: PushedJob, message: string): undefined {
    this.#undelivered.reportSecretError(activated, message);
    return undefined;
  }
}

function overwrittenMessage({ path, references }: SecretPlace): string {
  const names = references.map(({ name }) => `'${secretReferenceOf(name)}'`).join(', ');
  return (
    `Failed to inject secret ${names}: the variable at '${path.join('.')}' has been overwritten since the input mapping. ` +
    'Restore its earlier value, or activate the element anew.'
  );
}

function withValues(job: JobValue, values: Values): JobValue {
  const places = new Map(job.secretPlaces.map((place) => [JSON.stringify(place.path), place]));
  const injected: InjectedSecret[] = [];
  const variables = replaceStrings(job.variables, SECRET_REFERENCE_PREFIX, (text, path) => {
    let result = '';
    let end = 0;
    for (const { name, offset } of places.get(JSON.stringify(path))?.references ?? []) {
      const value = values.get(name) ?? '';
      result += text.slice(end, offset);
      injected.push({ name, path, offset: result.length, length: value.length });
      result += value;
      end = offset + secretReferenceOf(name).length;
    }
    return result + text.slice(end);
  });
  const headers = new Map(documentEntries(job.customHeaders)).set(
    INJECTED_SECRETS_HEADER,
    jsonString(JSON.stringify(injected)),
  );
  return { ...job, variables, customHeaders: documentFromEntries(headers), secretPlaces: NO_SECRET_PLACES };
}
