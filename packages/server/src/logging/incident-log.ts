/** Says in the log of the server which instances have got into trouble, without flooding it. */
import type { BrokerLogger } from '@grevy/broker';
import type { NewIncident, NewIncidents } from '@grevy/read-model';
import { incidentInPlainWords } from '@grevy/api/plain-words';
import { LogWindow } from '@grevy/runtime/log-rate';
import { INCIDENT_LINES_PER_PERIOD, INCIDENT_LOG_PERIOD_MS } from '../limits.js';

export class IncidentLog {
  readonly #window = new LogWindow(INCIDENT_LINES_PER_PERIOD, INCIDENT_LOG_PERIOD_MS);

  constructor(
    private readonly logger: BrokerLogger,
    private readonly now: () => number,
  ) {}

  report({ named, count }: NewIncidents): void {
    const nowMs = this.now();
    // After a loss of the read model old ones are read again.
    const recent = named.filter(({ createdMs }) => createdMs > nowMs - INCIDENT_LOG_PERIOD_MS);
    if (recent.length === 0) return;
    for (const incident of recent) {
      if (!this.#window.admits(nowMs)) continue;
      this.#reportOmitted();
      this.#write(incident);
    }
    this.#window.omit(count - named.length);
  }

  #reportOmitted(): void {
    const incidents = this.#window.takeOmitted();
    if (incidents > 0)
      this.logger.warn({ incidents }, 'Further incidents were raised and are not logged individually');
  }

  #write(incident: NewIncident): void {
    const { incidentKey, processInstanceKey, processDefinitionId, elementId, errorType, errorMessage } =
      incident;
    // Line breaks in a message would look like lines of their own.
    const message = JSON.stringify(incidentInPlainWords(errorType, errorMessage));
    this.logger.warn(
      { incidentKey, processInstanceKey },
      `Incident ${incidentKey}: ${errorType} at ${elementId} in instance ${processInstanceKey} of ${processDefinitionId}: ${message}`,
    );
  }
}
