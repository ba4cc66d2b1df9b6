/** The name that a cluster's gateway gives each of its requests, and that the log stores with the command (ADR 120). */

export interface RequestTag {
  /** A random number that the gateway's process draws when it starts. */
  readonly gatewayId: number;
  /** The number of the request at its gateway, from 1. */
  readonly number: number;
}

/** The number with which a gateway inquires about the jobs that were pushed to its streams, for which it has sent no request. */
export const PUSHES_NUMBER = 0;

export function textOfTag({ gatewayId, number }: RequestTag): string {
  return `${gatewayId}/${number}`;
}
