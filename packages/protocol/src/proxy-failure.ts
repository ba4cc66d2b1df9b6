/** The HTTP statuses with which a proxy reports that it has no response of the server. */

/**
 * The proxy may have passed the request on, so a change may have been made. When a connection breaks after the request was sent, nginx
 * and HAProxy respond with 502, but Envoy and Istio with 503. Grevy's own 503 means that nothing was changed, so callers first have to
 * rule out that the body is an error of Grevy.
 */
export function isProxyFailure(status: number): boolean {
  return status === 502 || status === 503 || status === 504;
}
