/** `/actuator/prometheus`: all metrics as text. */
import { NOT_FOUND, type Endpoint } from '../endpoint.js';

/** The content type of the Prometheus text format. */
const CONTENT_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

/**
 * This metric is always present. A broker has no others while it waits for its cluster, and an empty response would look like a
 * healthy target.
 */
const READY_METRIC = `# HELP grevy_server_ready 1 if this broker or gateway is ready, as /ready reports it
# TYPE grevy_server_ready gauge
grevy_server_ready`;

export function prometheus(exposition: () => Promise<string>, isReady: () => boolean): Endpoint {
  const body = async () => `${READY_METRIC} ${Number(isReady())}\n${await exposition()}`;
  return {
    id: 'prometheus',
    path: '/actuator/prometheus',
    isMonitoring: true,
    methods: ['GET'],
    answer: async ({ below }) =>
      below.length > 0 ? NOT_FOUND : { status: 200, contentType: CONTENT_TYPE, body: await body() },
  };
}
