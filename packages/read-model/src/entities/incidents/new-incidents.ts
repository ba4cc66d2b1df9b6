/** Collects the incidents that were created since the last call of `take`, for the log of the server. */
import { keyToText } from '@grevy/protocol';
import { MAX_LOGGED_MESSAGE_LENGTH, MAX_NAMED_INCIDENTS } from '../../limits.js';
import type { ProjectedEvent } from '../../projection/projected-event.js';

export interface NewIncident {
  readonly incidentKey: string;
  readonly processInstanceKey: string;
  readonly processDefinitionId: string;
  readonly elementId: string;
  readonly errorType: string;
  /** The beginning of the error message. */
  readonly errorMessage: string;
  readonly createdMs: number;
}

export interface NewIncidents {
  /** The first few new incidents, which are reported individually. `count` includes the rest. */
  readonly named: readonly NewIncident[];
  readonly count: number;
}

export class IncidentNotifications {
  #named: NewIncident[] = [];
  #count = 0;

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  add({ key, value, timestamp }: ProjectedEvent<'INCIDENT'>, elementId: string): void {
    this.#count += 1;
    if (this.#named.length >= MAX_NAMED_INCIDENTS) return;
    this.#named.push({
      incidentKey: keyToText(key),
      processInstanceKey: keyToText(value.processInstanceKey),
      processDefinitionId: value.bpmnProcessId,
      elementId,
      errorType: value.errorType,
      errorMessage: value.errorMessage.slice(0, MAX_LOGGED_MESSAGE_LENGTH),
      createdMs: timestamp,
    });
  }

  take(): NewIncidents {
    const news = { named: this.#named, count: this.#count };
    this.#named = [];
    this.#count = 0;
    return news;
  }
}
