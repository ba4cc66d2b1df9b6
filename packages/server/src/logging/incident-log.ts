/** Logs new incidents at a limited rate, without the values of masked variables and the responses that connectors quote. */
import type { BrokerLogger } from '@grevy/broker';
import { FULL_ACCESS } from '@grevy/protocol';
import {
  HIDDEN_TEXT,
  MAX_LOGGED_MESSAGE_LENGTH,
  type NewIncident,
  type NewIncidents,
  type ReadModel,
} from '@grevy/read-model';
import { incidentInPlainWords } from '@grevy/api/plain-words';
import { LogWindow } from '@grevy/runtime/log-rate';
import { withoutResponse } from '@grevy/runtime/response-status';
import { INCIDENT_LINES_PER_PERIOD, INCIDENT_LOG_PERIOD_MS } from '../limits.js';

export class IncidentLog {
  readonly #window = new LogWindow(INCIDENT_LINES_PER_PERIOD, INCIDENT_LOG_PERIOD_MS);

  constructor(
    private readonly logger: BrokerLogger,
    private readonly now: () => number,
    private readonly maskedVariables: () => readonly string[] = () => [],
  ) {}

  /**
   * Logs the incidents that were created recently, up to the rate limit.
   * @param readModel a read model that already contains the incidents
   */
  report({ named, count }: NewIncidents, readModel: ReadModel): void {
    const nowMs = this.now();
    // Old incidents are skipped, because a read model that is rebuilt reports them again.
    const recent = named.filter(({ createdMs }) => createdMs > nowMs - INCIDENT_LOG_PERIOD_MS);
    if (recent.length === 0) return;
    for (const incident of recent) {
      if (!this.#window.admits(nowMs)) continue;
      this.#reportOmitted();
      if (this.maskedVariables().length === 0) this.#write(incident);
      else void this.#writeMasked(incident, readModel);
    }
    this.#window.omit(count - named.length);
  }

  #reportOmitted(): void {
    const incidents = this.#window.takeOmitted();
    if (incidents > 0)
      this.logger.warn({ incidents }, 'Further incidents were raised and are not logged individually');
  }

  /**
   * Logs an incident with its message masked by the read model, which alone knows the masked values. If the query fails, the
   * whole message is hidden.
   */
  async #writeMasked(incident: NewIncident, readModel: ReadModel): Promise<void> {
    const access = { ...FULL_ACCESS, maskedVariables: this.maskedVariables() };
    const masked = await readModel.find('incidents', incident.incidentKey, access).catch(() => undefined);
    this.#write({
      ...incident,
      errorMessage: masked?.errorMessage.slice(0, MAX_LOGGED_MESSAGE_LENGTH) ?? HIDDEN_TEXT,
    });
  }

  #write(incident: NewIncident): void {
    const { incidentKey, processInstanceKey, processDefinitionId, elementId, errorType, errorMessage } =
      incident;
    // The message is quoted as JSON, because its line breaks would look like separate log lines.
    const message = JSON.stringify(incidentInPlainWords(errorType, withoutResponse(errorMessage)));
    this.logger.warn(
      { incidentKey, processInstanceKey },
      `Incident ${incidentKey}: ${errorType} at ${elementId} in instance ${processInstanceKey} of ${processDefinitionId}: ${message}`,
    );
  }
}
