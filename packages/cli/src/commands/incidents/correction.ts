/**
 * Implements the options that correct variables before incidents are resolved. The selected incidents of one call hierarchy share
 * a single correction (ADR 312).
 */
import type { Incident } from '@grevy/api';
import { isOutOfRetries } from '@grevy/api/plain-words';
import { MAX_CORRECTED_INCIDENTS } from '@grevy/protocol';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import { UsageFailure } from '../../terminal/failure.js';
import { jsonObjectArgument } from '../../terminal/json-argument.js';
import { isInt64 } from '../../terminal/key-argument.js';
import { type Edit, EditArguments, type EditOptions, editsMember } from '../variables/edit-arguments.js';
import { withFlags } from '../variables/edit-rejections.js';
import type { BatchOptions, Report } from '../instances/batch-operation.js';
import { type EditResult, reportOf } from '../variables/edit-report.js';
import { confirmNewNames } from '../variables/new-names.js';
import { storedTypesAt } from '../variables/stored-types.js';
import { CaseWarnings } from './case-warnings.js';

export interface CorrectionOptions extends BatchOptions, EditOptions {
  /** The variables as JSON text, as `@FILE`, or as `-` for standard input. */
  readonly variables?: string;
  /** The ID or the key of the process or element whose variables are changed. */
  readonly variableScope?: string;
  readonly refresh?: readonly string[];
  readonly refreshCopies?: boolean;
}

interface Group {
  readonly incidentKeys: readonly string[];
  sent?: Promise<void> | undefined;
}

export function asksForCorrection(options: CorrectionOptions): boolean {
  const { variables, variableScope, refresh, set, unset, expect, force, refreshCopies } = options;
  return [variables, variableScope, refresh, set, unset, expect, force, refreshCopies].some(
    (option) => option !== undefined,
  );
}

export class Correction {
  #edits: readonly Edit[] = [];
  readonly #results: EditResult[] = [];
  /** Maps the key of each incident to its group. */
  #groups: ReadonlyMap<string, Group> | undefined;
  #warnings: CaseWarnings | undefined;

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
          `Without a correction, ${options.force === true ? '--force' : `--${options.refreshCopies === false ? 'no-' : ''}refresh-copies`} would do nothing. To compute a copy again, name it with --refresh`,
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
    const isSentTwice = [...Map.groupBy(incidents, rootOf).values()].some(
      ({ length }) => length > MAX_CORRECTED_INCIDENTS,
    );
    if (isSentTwice && this.editArguments.removesItems)
      throw new UsageFailure(
        `Nothing was changed. One correction covers ${MAX_CORRECTED_INCIDENTS} incidents of a case (MAX_CORRECTED_INCIDENTS), and a second one would remove another item. Select fewer incidents`,
      );
    const keys = incidents.flatMap((each) => [each.processInstanceKey, rootOf(each)]);
    this.#edits = await this.editArguments.typed((path) => storedTypesAt(path, keys, this.rest));
    // Only a job can run with a misspelt variable unnoticed. Any other step fails again at once, which the command reports.
    const hasJob = incidents.some(({ errorType }) => isOutOfRetries(errorType));
    const paths = this.editArguments.setPaths.filter(({ length }) => hasJob || length > 1);
    const processDefinitionKeys = incidents.map(({ processDefinitionKey }) => processDefinitionKey);
    const dryRun = () =>
      this.#send(
        incidents.slice(0, 1).map(({ incidentKey }) => incidentKey),
        true,
      );
    await confirmNewNames(
      paths,
      { processInstanceKeys: keys, processDefinitionKeys, dryRun },
      this.rest,
      this.options,
    );
  }

  /**
   * Applies the correction, or its dry run, for one incident. Incidents of the same call hierarchy form a group. The request is
   * sent for the first incident of a group, and the others await its result.
   */
  async applyTo({ incidentKey }: Incident, selected: readonly Incident[]): Promise<void> {
    this.#groups ??= groupsOf(selected);
    const group = this.#groups.get(incidentKey) ?? { incidentKeys: [incidentKey] };
    this.#warnings ??= new CaseWarnings(this.rest, [...new Set(this.#groups.values())]);
    const send = async (): Promise<void> => {
      const result = asksForCorrection(this.options) ? undefined : await this.#warnings?.of(group);
      if (result === undefined) await this.#send(group.incidentKeys);
      else this.#results.push(result);
    };
    group.sent ??= send().catch((error: unknown) => {
      if (error instanceof RestFailure && error.isBusy) group.sent = undefined;
      throw error;
    });
    await group.sent;
  }

  /** Returns the report of the changes. It is empty if no correction was accepted. */
  report(): Report {
    const report = reportOf(this.#results, this.#edits, this.options.dryRun === true);
    if (asksForCorrection(this.options)) return report;
    const { warnings = [] } = report;
    return {
      warnings,
      lines: [],
      fields: warnings.length > 0 ? { kept: this.#results.flatMap(({ kept }) => kept) } : {},
    };
  }

  async #send(
    [first = '', ...others]: readonly string[],
    isOnlyTried = this.options.dryRun === true,
  ): Promise<void> {
    const corrects = asksForCorrection(this.options);
    const isDryRun = isOnlyTried || !corrects;
    const path = `/grevy/incidents/${first}/correction${isDryRun ? '/dry-run' : ''}`;
    const members = this.#members();
    if (others.length > 0) members.push(`"otherIncidentKeys":${JSON.stringify(others)}`);
    if (!isDryRun) members.push('"reportResult":true');
    try {
      this.#results.push(await this.rest.sendText<EditResult>('POST', path, `{${members.join(',')}}`));
    } catch (error) {
      if (!(error instanceof RestFailure)) throw error;
      // If the user has requested no correction, this request was sent only to get warnings. Its failure must then not prevent
      // the incident from being resolved.
      if (corrects) throw withFlags(error);
    }
  }

  #members(): string[] {
    const { variables } = this;
    const { variableScope: scope, refresh = [], refreshCopies = true, force } = this.options;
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
    if (refresh.length > 0) members.push(`"refresh":${JSON.stringify(refresh)}`);
    if (asksForCorrection(this.options)) members.push(`"refreshCopies":${refreshCopies}`);
    if (force === true) members.push('"force":true');
    return members;
  }
}

function rootOf({ rootProcessInstanceKey, processInstanceKey }: Incident): string {
  return rootProcessInstanceKey ?? processInstanceKey;
}

function groupsOf(incidents: readonly Incident[]): ReadonlyMap<string, Group> {
  const groups = new Map<string, Group>();
  for (const all of Map.groupBy(incidents, rootOf).values()) {
    for (let from = 0; from < all.length; from += MAX_CORRECTED_INCIDENTS) {
      const group = {
        incidentKeys: all.slice(from, from + MAX_CORRECTED_INCIDENTS).map((each) => each.incidentKey),
      };
      for (const key of group.incidentKeys) groups.set(key, group);
    }
  }
  return groups;
}
