/**
 * The error for a failed HTTP call. Error expressions see only `error.message`, while the incident gets a more detailed text
 * (spec 34 §3.3).
 */
import { STATUS_CODES } from 'node:http';
import { ConnectorError, type ConnectorErrorOptions } from '../errors.js';
import type { SecretMask } from '../secrets/secret-mask.js';
import type { HttpResponse } from './http-message.js';
import { excerptOf } from './response-excerpt.js';

export class FailedCall extends ConnectorError {
  // These fields are private, so that logging the error does not print the response.
  readonly #description: string;
  readonly #quoted: HttpResponse | undefined;

  /**
   * Creates the error.
   * @param description replaces the message in the incident, and names the method and the host
   * @param quoted the response whose beginning the incident quotes after the description
   */
  constructor(message: string, options: ConnectorErrorOptions, description: string, quoted?: HttpResponse) {
    super(message, options);
    this.#description = description;
    this.#quoted = quoted;
  }

  incidentMessage(mask: SecretMask): string {
    const excerpt = this.#quoted === undefined ? '' : excerptOf(this.#quoted, mask);
    return mask.text(this.#description) + (excerpt === '' ? '' : `: ${excerpt}`);
  }
}

/**
 * Returns the error for a response with a failure status. If `message` says more than the reason phrase, the incident begins with
 * it.
 */
export function rejectedCall(
  message: string,
  response: HttpResponse,
  options: ConnectorErrorOptions,
): FailedCall {
  const explanation = message === reasonOf(response) ? '' : `${message.replace(/[.:\s]+$/, '')}. `;
  return new FailedCall(message, options, explanation + statusLineOf(response), response);
}

/** Describes a response, such as `POST bank.example.com responded with 400 Bad Request`. */
export function statusLineOf(response: HttpResponse): string {
  return `${response.call ?? 'The server'} responded with ${response.status} ${reasonOf(response)}`;
}

/** Returns a response's reason phrase, or the standard one for its status, because many servers send none. */
export function reasonOf({ reason, status }: HttpResponse): string {
  return reason === '' ? (STATUS_CODES[status] ?? `Status ${status}`) : reason;
}
