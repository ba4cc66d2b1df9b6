/** `/startup`, `/ready` and `/health`: 204 or 503, without a body. */
import { NO_CONTENT, type Endpoint } from '../endpoint.js';

export function probe(
  path: '/startup' | '/ready' | '/health',
  isUp: () => boolean | Promise<boolean>,
): Endpoint {
  return {
    path,
    isMonitoring: true,
    methods: ['GET'],
    answer: async ({ below }) =>
      below.length > 0 ? { status: 404 } : (await isUp()) ? NO_CONTENT : { status: 503 },
  };
}
