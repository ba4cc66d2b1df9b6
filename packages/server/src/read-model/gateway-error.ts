/** Translates the errors of the read model for the gateway, which does not know them. */
import { GrpcError, StatusCode } from '@grevy/gateway';
import { QueryError, QueryLimitError, ReadModelUnavailableError } from '@grevy/read-model';

export function gatewayErrorOf(error: unknown): unknown {
  if (error instanceof QueryLimitError) return new GrpcError(StatusCode[error.status], error.message);
  if (error instanceof QueryError) return new GrpcError(StatusCode.INVALID_ARGUMENT, error.message);
  if (error instanceof ReadModelUnavailableError) return new GrpcError(StatusCode.UNAVAILABLE, error.message);
  return error;
}
