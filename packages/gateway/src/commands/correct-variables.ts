/** Sets variables so that the steps with incidents read them when they are retried. */
import {
  FEATURE_LEVELS,
  type Key,
  NO_KEY,
  perResource,
  type RejectionType,
  VALUE_TYPES,
  type VariableChange,
} from '@grevy/protocol';
import { type CorrectionReason, decodeCorrectionReason } from '@grevy/protocol/correction-reason';
import { formatCorrectionReason } from '@grevy/protocol/correction-words';
import type { Referenced, UnaryCommand } from '../command.js';
import { invalidArgument, RejectionError, UpgradeNotFinishedError } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { hasMaskedValues, masksForEngine, parseVariables } from '../variables.js';

export interface CorrectVariables extends Referenced {
  readonly incidentKey: GivenKey;
  readonly otherIncidentKeys: readonly GivenKey[];
  /** The ID of the element or process whose `variables` are meant. If it is empty, the engine finds their scopes. */
  readonly scopeId: string;
  readonly refresh: readonly string[];
  readonly variables: string;
  readonly localVariables: readonly { readonly scopeKey: GivenKey; readonly variables: string }[];
}

export class CorrectionError extends RejectionError {
  constructor(
    rejectionType: RejectionType,
    readonly typedReason: CorrectionReason,
  ) {
    super('CORRECT', rejectionType, formatCorrectionReason(typedReason));
  }
}

/** Until all brokers are upgraded, the changes are unknown, and a rejection is no `CorrectionError`. */
export const correctVariables: UnaryCommand<CorrectVariables, readonly VariableChange[] | undefined> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: async (request, caller, { bus, commands, settings }) => {
    const variables = parseVariables(request.variables);
    const localVariables = request.localVariables.map((local) => ({
      scopeKey: possibleKey(local.scopeKey, 'scope'),
      variables: parseVariables(local.variables),
    }));
    const value = VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
      scopeKey: NO_KEY,
      variables,
      localVariables,
      otherIncidentKeys: request.otherIncidentKeys.map((key) => possibleKey(key, 'incident')),
      scopeId: request.scopeId,
      refresh: request.refresh,
      maskedVariables: masksForEngine(
        [variables, ...localVariables.map((each) => each.variables)],
        caller.access,
        settings,
      ),
      keepsMaskedValues: [{ variables }, ...localVariables].some((each) =>
        hasMaskedValues(each.variables, caller.access, settings),
      ),
    });
    const send = (reportsOutcome: boolean) =>
      commands.sendByKey(
        {
          valueType: 'VARIABLE_DOCUMENT',
          intent: 'CORRECT',
          keyOfRecord: 'entity',
          operationReference: request.operationReference,
          valueFor: () => ({ ...value, reportsOutcome }),
          unknownKey: (key) => ({
            rejectionType: 'NOT_FOUND',
            reason: `Expected to correct variables for incident with key '${key}', but no such incident was found`,
          }),
        },
        request.incidentKey,
        caller,
      );
    const topology = bus.topology();
    if (topology !== undefined && (topology.lowerFeatureLevel ?? Infinity) >= FEATURE_LEVELS.GREVY_1_5) {
      try {
        return (await send(true)).value.changes;
      } catch (error) {
        // A partition raises its level a moment after the cluster.
        if (!(error instanceof UpgradeNotFinishedError)) throw withTypedReason(error);
      }
    }
    await send(false);
    return undefined;
  },
};

function withTypedReason(error: unknown): unknown {
  if (!(error instanceof RejectionError)) return error;
  const reason = decodeCorrectionReason(error.reason);
  return reason === undefined ? error : new CorrectionError(error.rejectionType, reason);
}

function possibleKey(key: GivenKey, entity: string): Key {
  if (typeof key !== 'number') throw invalidArgument(`No ${entity} has the key '${key}'`);
  return key;
}
