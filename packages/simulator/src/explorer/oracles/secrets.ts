/**
 * Checks that a secret's value only appears at its own place in an activated job of its tenant, and that a lease token only
 * appears in its job (spec 36 §4, §7).
 */
import { IMITATED_SECRET_VARIABLE, SECRET_VALUE_PREFIX, SECRET_VARIABLE } from '../models/names.js';
import { type Exchange, type Oracle, Violation } from '../oracle.js';
import { objectsIn, textOf } from './access/exchange.js';

const ACTIVATES = /\/jobs\/activation$|^ActivateJobs$|^StreamActivatedJobs$/;

export function secretsOracle(): Oracle {
  const tokens = new Set<string>();
  return {
    afterCall(exchange) {
      const { request, response, records } = exchange;
      if (JSON.stringify(records.map(({ value }) => value)).includes(SECRET_VALUE_PREFIX))
        throw new Violation(
          `secrets: ${request.operation} has written a value to the log`,
          JSON.stringify(request),
        );
      for (const record of records) {
        if (record.valueType === 'JOB_BATCH' && record.value.withLease)
          for (const job of record.value.jobs) tokens.add(job.leaseToken);
      }
      if (ACTIVATES.test(request.operation)) return checkActivatedJobs(exchange);
      const text = JSON.stringify(response.body);
      if (request.operation !== 'POST /secrets/resolve' && text.includes(SECRET_VALUE_PREFIX))
        throw new Violation(`secrets: ${request.operation} shows a value`, text);
      if ([...tokens].some((token) => text.includes(token)))
        throw new Violation(`leases: ${request.operation} shows a token`, text);
    },
  };
}

function checkActivatedJobs({ response }: Exchange): void {
  for (const job of objectsIn(response.body).filter((each) => 'customHeaders' in each)) {
    // Over gRPC, a job's variables arrive as JSON text instead of as an object.
    const given = job['variables'];
    const { [SECRET_VARIABLE]: secret, ...others } = JSON.parse(
      typeof given === 'string' ? given : JSON.stringify(given),
    ) as Readonly<Record<string, unknown>>;
    const isOfOtherTenant =
      String(secret).startsWith(SECRET_VALUE_PREFIX) &&
      secret !== SECRET_VALUE_PREFIX + textOf(job['tenantId']);
    if (isOfOtherTenant || JSON.stringify(others).includes(SECRET_VALUE_PREFIX))
      throw new Violation(
        `secrets: a job has a value only in '${SECRET_VARIABLE}', and not in '${IMITATED_SECRET_VARIABLE}'`,
        JSON.stringify(job),
      );
  }
}
