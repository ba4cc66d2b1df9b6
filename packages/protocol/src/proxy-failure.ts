/** The HTTP statuses with which a proxy reports that it got no response from the server. */

/**
 * Whether the status may come from a proxy that forwarded the request and then lost the connection, so that the outcome is
 * unknown. nginx and HAProxy then respond with 502, Envoy and Istio with 503. Grevy's own 503 means that nothing was changed, so
 * callers must first check that the body is not a Grevy error.
 */
export function isProxyFailure(status: number): boolean {
  return status === 502 || status === 503 || status === 504;
}
