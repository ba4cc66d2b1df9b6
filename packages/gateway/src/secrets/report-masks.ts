/**
 * Finds the mask for a worker's report (ADR 225). A gateway knows the secrets of the jobs that it has delivered, and asks the
 * partition about any other job, which another gateway may have delivered, or this one before a restart.
 */
import {
  EMPTY_DOCUMENT,
  type Key,
  NO_JOB_RESULT,
  NO_KEY,
  partitionOfKey,
  VALUE_TYPES,
} from '@grevy/protocol';
import type { Caller } from '../caller.js';
import { secretOfJobUnreadable, UpgradeNotFinishedError } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { MIN_MASKED_TENANT_SECRET_LENGTH } from '../limits.js';
import type { CommandSender } from '../routing/command-sender.js';
import type { Tenants } from '../tenants.js';
import type { JobSecrets } from './job-secrets.js';
import { type Mask, NO_MASK, ReportMask } from './report-mask.js';
import type { SecretStore } from './secret-store.js';

interface MaskedReport {
  readonly jobKey: GivenKey;
  readonly ignoresLease?: boolean | undefined;
}

/** Nobody knows the secrets of a job that has ended. The partition rejects the report, but writes it to the log first. */
const WITHOUT_TEXT: Mask = {
  message: () => '',
  string: () => '',
  variables: () => EMPTY_DOCUMENT,
  result: () => NO_JOB_RESULT,
};

export class ReportMasks {
  constructor(
    private readonly jobSecrets: JobSecrets,
    private readonly store: SecretStore,
    private readonly commands: CommandSender,
    private readonly tenants: Tenants,
  ) {}

  /**
   * Calls `send` with the mask, and does so at once unless the partition has to be asked.
   * @param hasText whether the report has anything in which a value could be
   */
  withMask<Result>(
    report: MaskedReport,
    hasText: boolean,
    caller: Caller,
    send: (mask: Mask) => Promise<Result>,
  ): Promise<Result> {
    const { jobKey } = report;
    if (!hasText || !this.store.isInUse || typeof jobKey === 'bigint' || jobKey === NO_KEY)
      return send(NO_MASK);
    const known = this.jobSecrets.maskOf(jobKey);
    if (known !== undefined) return send(known);
    return this.#maskFromPartition(jobKey, report, caller)
      .catch((error: unknown) => {
        if (error instanceof UpgradeNotFinishedError) return this.#maskOfTenants(caller);
        throw error;
      })
      .then(send);
  }

  async #maskFromPartition(
    reportedJobKey: Key,
    { ignoresLease }: MaskedReport,
    caller: Caller,
  ): Promise<Mask> {
    const query = VALUE_TYPES.JOB_QUEUE.value.create({ tenantId: '', jobType: '', reportedJobKey });
    const { value } = await this.commands.sendTo(
      partitionOfKey(reportedJobKey),
      { valueType: 'JOB_QUEUE', intent: 'QUERY', key: NO_KEY, value: query },
      caller,
    );
    if (value.hasJobEnded) return WITHOUT_TEXT;
    if (value.tenantId === '') return this.#maskOfTenants(caller);
    const secrets = await Promise.all(
      value.secretNames.map((name) => this.store.recentValues(name, value.tenantId)),
    );
    // An operator has never been given the values, and must be able to end a job whose secret is missing.
    const mayHaveValues = value.wasJobActivated && ignoresLease !== true;
    if (mayHaveValues && secrets.some((values) => values.length === 0)) throw secretOfJobUnreadable();
    return new ReportMask(secrets.flat());
  }

  /** For a leader that is older than 1.5, or has never seen the job. A short secret of another job could occur in the report by chance. */
  async #maskOfTenants({ access }: Caller): Promise<Mask> {
    const secrets = await Promise.all(
      this.tenants.authorizedFor(access).map((tenantId) => this.store.allValues(tenantId)),
    ).catch(() => {
      throw secretOfJobUnreadable();
    });
    return new ReportMask(
      secrets.flat().filter(([, value]) => value.length >= MIN_MASKED_TENANT_SECRET_LENGTH),
    );
  }
}
