/** The interface of a management endpoint: a path, and a handler for its requests. It is independent of the HTTP server. */

export interface ManagementRequest {
  readonly method: string;
  /** The segments of the request's path after the endpoint's own path. */
  readonly below: readonly string[];
  readonly query: URLSearchParams;
  /** The JSON of the body; undefined for an empty one. */
  readonly body: unknown;
  /** Whether the request comes from this machine, and has no proxy headers. */
  readonly isLocal: boolean;
}

export interface ManagementResponse {
  readonly status: number;
  readonly contentType?: string;
  readonly body?: string;
}

export interface Endpoint {
  /** The endpoint's name in the settings. Probes have none, because they cannot be switched off. */
  readonly id?: string;
  /** The endpoint's path, such as `/actuator/clock`. The endpoint also handles all paths below it. */
  readonly path: string;
  /**
   * Whether probes or scrapers call the endpoint. They need no token, and their host name is checked less strictly, so the
   * endpoint must be read-only.
   */
  readonly isMonitoring?: true;
  /** The HTTP methods that the endpoint accepts. */
  readonly methods: readonly ('GET' | 'POST' | 'PATCH' | 'DELETE')[];
  answer(request: ManagementRequest): ManagementResponse | Promise<ManagementResponse>;
}

/** The response for a successful request without a body. */
export const NO_CONTENT: ManagementResponse = { status: 204 };
export const NOT_FOUND: ManagementResponse = { status: 404 };
/** The response while the broker is starting, or after it has stopped. */
export const NOT_STARTED: ManagementResponse = json({ message: 'The broker has not started yet.' }, 503);

export function json(content: unknown, status = 200): ManagementResponse {
  return { status, contentType: 'application/json', body: JSON.stringify(content) };
}

/** A member of a JSON object; undefined for anything else. */
export function memberOf(body: unknown, name: string): unknown {
  return typeof body === 'object' && body !== null && Object.hasOwn(body, name)
    ? (Reflect.get(body, name) as unknown)
    : undefined;
}

export function problem(status: number, message: string): ManagementResponse {
  return json({ message }, status);
}

/** Responds with a report that was collected from all brokers, and with status 503 if it has problems. */
export function reportResponse(
  report: { readonly problems: readonly string[] } | undefined,
): ManagementResponse {
  if (report === undefined) return NOT_STARTED;
  const { problems } = report;
  return problems.length === 0 ? json(report) : json({ message: problems.join(' '), ...report }, 503);
}
