/**
 * Finds the secrets to mask in a worker's report on a job (ADR 225). A gateway knows them for the jobs that it has delivered
 * since its start, and asks the partition about all other jobs.
 */
import { EMPTY_DOCUMENT, type Key, NO_JOB_RESULT, NO_KEY, partitionOfKey } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import { secretOfJobUnreadable } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { MIN_MASKED_TENANT_SECRET_LENGTH } from '../limits.js';
import type { CommandSender } from '../routing/command-sender.js';
import type { Tenants } from '../tenants.js';
import type { JobSecrets } from './job-secrets.js';
import { type Mask, NO_MASK, ReportMask } from './report-mask.js';
import type { SecretStore } from './secret-store.js';
import { newCommand } from '../routing/record-command.js';

interface MaskedReport {
  readonly jobKey: GivenKey;
  readonly ignoresLease?: boolean | undefined;
}

/**
 * A mask that removes all text from a worker's report. It is used if the job has already ended, so that its secrets are unknown.
 * The partition will reject the report, but only after writing it to the log.
 */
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
   * Calls `send` with the function that hides secrets in a worker's report about a job. The call is synchronous, unless the job's
   * secrets must first be requested from the partition.
   * @param hasText whether the report has any text that could contain a secret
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
    return this.#maskFromPartition(jobKey, report, caller).then(send);
  }

  async #maskFromPartition(
    reportedJobKey: Key,
    { ignoresLease }: MaskedReport,
    caller: Caller,
  ): Promise<Mask> {
    const command = newCommand('JOB_QUEUE', 'QUERY', { tenantId: '', jobType: '', reportedJobKey });
    const { value } = await this.commands.sendTo(partitionOfKey(reportedJobKey), command, caller);
    if (value.hasJobEnded) return WITHOUT_TEXT;
    if (value.tenantId === '') return this.#maskOfTenants(caller);
    const secrets = await Promise.all(
      value.secretNames.map((name) => this.store.recentValues(name, value.tenantId)),
    );
    // If a secret cannot be read, the report cannot be masked, and is rejected. An operator's report is accepted anyway, because
    // an operator never received the secret, and must be able to end the job.
    const mayHaveValues = value.wasJobActivated && ignoresLease !== true;
    if (mayHaveValues && secrets.some((values) => values.length === 0)) throw secretOfJobUnreadable();
    return new ReportMask(secrets.flat());
  }

  /**
   * Returns a mask that hides all secrets of the caller's tenants. It is the fallback if the partition's leader cannot say which
   * secrets the job has, because it does not know the job. Short secrets are skipped, because they could
   * match ordinary text by chance.
   */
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
