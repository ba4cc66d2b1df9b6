/** Sets variables so that the steps with incidents read them when they are retried. */
import {
  FEATURE_LEVELS,
  type InputOf,
  NO_KEY,
  perResource,
  VALUE_TYPES,
  type ValueOf,
  type VariableChange,
} from '@grevy/protocol';
import type { CorrectionReport } from '@grevy/protocol/correction-report';
import type { Caller } from '../caller.js';
import type { CommandServices, Referenced, UnaryCommand } from '../command.js';
import { UpgradeNotFinishedError } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { hasMaskedValues, parseVariables } from '../variables.js';
import {
  checkUpgraded,
  editsOf,
  type ExactChange,
  masksOfSender,
  possibleKey,
  readReport,
  withTypedReason,
} from './edit-variables.js';

export interface CorrectVariables extends Referenced {
  readonly incidentKey: GivenKey;
  readonly otherIncidentKeys: readonly GivenKey[];
  /**
   * The ID of the element or process in whose scope `variables` are set. If it is empty, the engine finds the scope of each
   * variable.
   */
  readonly scopeId: string;
  readonly refresh: readonly string[];
  readonly variables: string;
  readonly localVariables: readonly { readonly scopeKey: GivenKey; readonly variables: string }[];
}

export type CorrectWithReport = CorrectVariables & ExactChange;

const permission = perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE');

/**
 * Corrects variables, and resolves to the changes. While the cluster is below feature level 10, an older form of the command is
 * sent. The result is then undefined, and a rejection is not a `CorrectionError`.
 */
export const correctVariables: UnaryCommand<CorrectVariables, readonly VariableChange[] | undefined> = {
  permission,
  execute: async (request, caller, services) => {
    const topology = services.bus.topology();
    if (topology !== undefined && (topology.lowerFeatureLevel ?? Infinity) >= FEATURE_LEVELS.GREVY_1_5) {
      try {
        return (await send('CORRECT', request, { reportsOutcome: true }, caller, services)).changes;
      } catch (error) {
        // A partition raises its feature level shortly after the cluster does, so fall back to the older form of the command.
        if (!(error instanceof UpgradeNotFinishedError)) throw error;
      }
    }
    await send('CORRECT', request, {}, caller, services);
    return undefined;
  },
};

/** Corrects variables with the options of feature level 11 (edits by path, force, dry run), and resolves to a report. */
export const correctWithReport: UnaryCommand<CorrectWithReport, CorrectionReport> = {
  permission,
  execute: async (request, caller, services) => {
    const { isForced, refreshesCopies, isDryRun } = request;
    const edits = editsOf(request.edits, caller.access, services);
    checkUpgraded(services);
    const fields = { edits, isForced, refreshesCopies, reportsOutcome: true, reportsResult: true };
    return readReport((await send(isDryRun ? 'QUERY' : 'CORRECT', request, fields, caller, services)).report);
  },
};

async function send(
  intent: 'CORRECT' | 'QUERY',
  request: CorrectVariables,
  fields: Partial<InputOf<'VARIABLE_DOCUMENT'>>,
  caller: Caller,
  services: CommandServices,
): Promise<ValueOf<'VARIABLE_DOCUMENT'>> {
  const { commands, settings } = services;
  const variables = parseVariables(request.variables);
  const localVariables = request.localVariables.map((local) => ({
    scopeKey: possibleKey(local.scopeKey, 'scope'),
    variables: parseVariables(local.variables),
  }));
  const value = VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
    ...fields,
    scopeKey: NO_KEY,
    variables,
    localVariables,
    otherIncidentKeys: request.otherIncidentKeys.map((key) => possibleKey(key, 'incident')),
    scopeId: request.scopeId,
    refresh: request.refresh,
    maskedVariables: masksOfSender(
      [variables, ...localVariables.map((each) => each.variables)],
      caller.access,
      services,
    ),
    keepsMaskedValues: [{ variables }, ...localVariables].some((each) =>
      hasMaskedValues(each.variables, caller.access, settings),
    ),
  });
  const response = await commands
    .sendByKey(
      {
        valueType: 'VARIABLE_DOCUMENT',
        intent,
        keyOfRecord: 'entity',
        operationReference: request.operationReference,
        valueFor: () => value,
        unknownKey: (key) =>
          `Expected to correct variables for incident with key '${key}', but no such incident was found`,
      },
      request.incidentKey,
      caller,
    )
    .catch((error: unknown) => {
      throw withTypedReason('CORRECT', error);
    });
  return response.value;
}
