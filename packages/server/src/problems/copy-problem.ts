/**
 * Reports a problem if a copy that was restored from a backup has been running for over a day. It may be doing production work,
 * although a copy takes no backups (ADR 76).
 */
import type { Runtime } from '@grevy/protocol';
import type { ServerProblem } from '@grevy/rest';
import { type ConfigurationSource, isCopy } from '@grevy/scaling';

const DAY_MS = 86_400_000;

export class CopyProblem {
  readonly #sinceMs: number;

  constructor(
    private readonly configuration: ConfigurationSource,
    private readonly clock: Pick<Runtime, 'now'>,
  ) {
    // A configuration of format 2 lacks the time of the restore, so the current time is the fallback.
    this.#sinceMs = configuration.current.restore?.restoredAt ?? clock.now();
  }

  list(): readonly ServerProblem[] {
    if (this.clock.now() - this.#sinceMs < DAY_MS) return [];
    const remedy = isCopy(this.configuration.current)
      ? 'If it does real work, run "grevy copy release" and restart its brokers. Otherwise stop it.'
      : 'It is released, so restart the brokers that have not been restarted since.';
    const message = `This has been a restored copy for over a day, without backups, connectors, exporters and notifications. ${remedy}`;
    return [{ reason: 'RESTORED_COPY', subject: '', message }];
  }
}
