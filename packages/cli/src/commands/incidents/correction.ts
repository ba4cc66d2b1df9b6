/**
 * Implements the options that correct variables before incidents are resolved. The selected incidents of one call hierarchy share
 * a single correction (ADR 312).
 */
import type { Incident } from '@grevy/api';
import { MAX_CORRECTED_INCIDENTS } from '@grevy/protocol';
import { groupBy } from '@grevy/protocol/group-by';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import { UsageFailure } from '../../terminal/failure.js';
import { jsonObjectArgument } from '../../terminal/json-argument.js';
import { isInt64 } from '../../terminal/key-argument.js';
import { type Edit, EditArguments, type EditOptions, editsMember } from '../variables/edit-arguments.js';
import { isFromOlderServer, newFlagsIn, upgradeAdvice, withFlags } from '../variables/edit-rejections.js';
import type { Report } from '../instances/batch-operation.js';
import { type EditResult, reportOf } from '../variables/edit-report.js';
import { storedTypesAt } from '../variables/stored-types.js';

export interface CorrectionOptions extends EditOptions {
  /** The variables as JSON text, as `@FILE`, or as `-` for standard input. */
  readonly variables?: string;
  /** The ID or the key of the process or element whose variables are changed. */
  readonly variableScope?: string;
  readonly refresh?: readonly string[];
  readonly refreshCopies?: boolean;
  readonly force?: boolean;
  readonly dryRun?: boolean;
}

interface Group {
  readonly incidentKeys: readonly string[];
  sent?: Promise<void> | undefined;
}

const UNCHECKED_NOTE =
  'Until its upgrade to Grevy 1.6, the server does not check a correction in a dry run. The real run may still reject it.';

const UPGRADE_ADVICE =
  'This correction needs a newer version of Grevy on every broker and gateway. Until the upgrade has finished, set the real values ' +
  'of the variables and their local copies with "grevy set variables --local", and run this command without a correction.';

export function asksForCorrection(options: CorrectionOptions): boolean {
  return (
    (options.variables ?? options.variableScope ?? options.refresh) !== undefined ||
    newFlagsIn(options).length > 0
  );
}

export class Correction {
  #edits: readonly Edit[] = [];
  readonly #results: EditResult[] = [];
  #isUnchecked = false;
  /** Maps the key of each incident to its group. */
  #groups: ReadonlyMap<string, Group> | undefined;

  /**
   * Creates a correction from parsed options.
   * @param variables the variables to set, as JSON text, because parsing could round large numbers
   */
  private constructor(
    private readonly rest: RestClient,
    private readonly options: CorrectionOptions,
    private readonly editArguments: EditArguments,
    private readonly variables: string | undefined,
  ) {}

  /**
   * Creates the correction that the command-line options describe. If the options request no change, the correction only checks
   * whether the retried elements would get outdated copies of variables.
   */
  static async of(options: CorrectionOptions, rest: RestClient): Promise<Correction> {
    const { variableScope: scope, variables } = options;
    const edits = new EditArguments(options);
    if (scope === '')
      throw new UsageFailure('--variable-scope needs the ID or the key of a process or an element');
    if (variables === undefined && edits.paths.length === 0 && asksForCorrection(options)) {
      if (scope !== undefined) throw new UsageFailure('--variable-scope needs --variables, --set or --unset');
      if (options.refresh === undefined)
        throw new UsageFailure(
          `Without a correction, ${newFlagsIn(options).join(' and ')} would do nothing. To compute a copy again, name it with --refresh`,
        );
    }
    const json = variables === undefined ? undefined : await jsonObjectArgument(variables, '--variables');
    return new Correction(rest, options, edits, json);
  }

  get changesVariables(): boolean {
    return this.variables !== undefined || this.editArguments.paths.length > 0;
  }

  /**
   * Looks up the stored variables of the incidents' instances, to give each edited value the type of the value that it replaces.
   * Call this before any incident is corrected.
   */
  async readTypesIn(incidents: readonly Incident[]): Promise<void> {
    const isSentTwice = [...groupBy(incidents, rootOf).values()].some(
      ({ length }) => length > MAX_CORRECTED_INCIDENTS,
    );
    if (isSentTwice && this.editArguments.removesItems)
      throw new UsageFailure(
        `Nothing was changed. One correction covers ${MAX_CORRECTED_INCIDENTS} incidents of a case (MAX_CORRECTED_INCIDENTS), and a second one would remove another item. Select fewer incidents`,
      );
    const keys = incidents.flatMap((each) => [each.processInstanceKey, rootOf(each)]);
    this.#edits = await this.editArguments.typed((path) => storedTypesAt(path, keys, this.rest));
  }

  /**
   * Applies the correction, or its dry run, for one incident. Incidents of the same call hierarchy form a group. The request is
   * sent for the first incident of a group, and the others await its result.
   */
  async applyTo({ incidentKey }: Incident, selected: readonly Incident[]): Promise<void> {
    this.#groups ??= groupsOf(selected);
    const group = this.#groups.get(incidentKey) ?? { incidentKeys: [incidentKey] };
    group.sent ??= this.#send(group.incidentKeys).catch((error: unknown) => {
      if (error instanceof RestFailure && error.isBusy) group.sent = undefined;
      throw error;
    });
    await group.sent;
  }

  /** Returns the report of the changes. It is empty if no correction was accepted, or if the server does not report changes. */
  report(): Report {
    if (this.#isUnchecked) return { lines: [UNCHECKED_NOTE], fields: { note: UNCHECKED_NOTE } };
    const report = reportOf(this.#results, this.#edits, this.options.dryRun === true);
    if (asksForCorrection(this.options)) return report;
    const { warnings = [] } = report;
    return {
      warnings,
      lines: [],
      fields: warnings.length > 0 ? { kept: this.#results.flatMap(({ kept = [] }) => kept) } : {},
    };
  }

  async #send([first = '', ...others]: readonly string[]): Promise<void> {
    const corrects = asksForCorrection(this.options);
    const isDryRun = this.options.dryRun === true || !corrects;
    const path = `/grevy/incidents/${first}/correction${isDryRun ? '/dry-run' : ''}`;
    const members = this.#members();
    if (others.length > 0) members.push(`"otherIncidentKeys":${JSON.stringify(others)}`);
    const send = (all: readonly string[]) =>
      this.rest.sendText<EditResult>('POST', path, `{${all.join(',')}}`);
    try {
      this.#results.push(await send(isDryRun ? members : [...members, '"reportResult":true']));
    } catch (error) {
      if (!(error instanceof RestFailure)) throw error;
      // If the user has requested no correction, this request was sent only to get warnings. Its failure must then not prevent
      // the incident from being resolved.
      if (!corrects) return;
      if (!isFromOlderServer(error, path)) throw withFlags(error);
      if (newFlagsIn(this.options).length > 0) throw upgradeAdvice(this.options, error);
      this.#isUnchecked = isDryRun;
      if (isDryRun) return;
      await send(members).catch((plain: unknown) => {
        if (!(plain instanceof RestFailure)) throw plain;
        throw isFromOlderServer(plain, path)
          ? new RestFailure(UPGRADE_ADVICE, plain.status, plain.code)
          : plain;
      });
    }
  }

  #members(): string[] {
    const { variables } = this;
    const { variableScope: scope, refresh = [], refreshCopies, force } = this.options;
    const scopeKey = scope !== undefined && isInt64(scope) ? scope : undefined;
    const members: string[] = [];
    if (this.#edits.length > 0) members.push(editsMember(this.#edits, scopeKey));
    if (variables !== undefined)
      members.push(
        scopeKey === undefined
          ? `"variables":${variables}`
          : `"localVariables":[{"scopeKey":"${scopeKey}","variables":${variables}}]`,
      );
    if (scope !== undefined && scopeKey === undefined) members.push(`"scopeId":${JSON.stringify(scope)}`);
    // A gateway of version 1.3 would store the placeholder "(hidden)" as if it were the real value. So if the variables may
    // contain it, the field `refresh` is sent even when empty. Such a gateway does not know that field, and rejects the request.
    if (refresh.length > 0 || mayHaveHiddenPart(variables ?? ''))
      members.push(`"refresh":${JSON.stringify(refresh)}`);
    if (refreshCopies === true) members.push('"refreshCopies":true');
    if (force === true) members.push('"force":true');
    return members;
  }
}

function rootOf({ rootProcessInstanceKey, processInstanceKey }: Incident): string {
  return rootProcessInstanceKey ?? processInstanceKey;
}

function groupsOf(incidents: readonly Incident[]): ReadonlyMap<string, Group> {
  const groups = new Map<string, Group>();
  for (const all of groupBy(incidents, rootOf).values()) {
    for (let from = 0; from < all.length; from += MAX_CORRECTED_INCIDENTS) {
      const group = {
        incidentKeys: all.slice(from, from + MAX_CORRECTED_INCIDENTS).map((each) => each.incidentKey),
      };
      for (const key of group.incidentKeys) groups.set(key, group);
    }
  }
  return groups;
}
