/** The options that correct variables: one correction for the selected incidents of each call hierarchy (ADR 312). */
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
import { type EditResult, type Report, reportOf } from '../variables/edit-report.js';
import { storedTypesAt } from '../variables/stored-types.js';

export interface CorrectionOptions extends EditOptions {
  /** JSON, `@FILE` or `-`. */
  readonly variables?: string;
  /** The ID or the key of a process or an element. */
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
  'This correction needs Grevy 1.4 on every broker and gateway. Until the upgrade has finished, set the real values of the ' +
  'variables and their local copies with "grevy set variables --local", and run this command without a correction.';

export function asksForCorrection(options: CorrectionOptions): boolean {
  return (
    (options.variables ?? options.variableScope ?? options.refresh) !== undefined ||
    newFlagsIn(options).length > 0
  );
}

export class Correction {
  #edits: readonly Edit[] = [];
  readonly #results: EditResult[] = [];
  /** A gateway of 1.4 rejects the request for a report. */
  #asksForChanges = true;
  #isUnchecked = false;
  /** By the key of each incident. */
  #groups: ReadonlyMap<string, Group> | undefined;

  /** @param variables JSON text, so that numbers keep every digit */
  private constructor(
    private readonly rest: RestClient,
    private readonly options: CorrectionOptions,
    private readonly editArguments: EditArguments,
    private readonly variables: string | undefined,
  ) {}

  /** Undefined if the options ask for no correction. */
  static async of(options: CorrectionOptions, rest: RestClient): Promise<Correction | undefined> {
    if (!asksForCorrection(options)) return undefined;
    const { variableScope: scope, variables } = options;
    const edits = new EditArguments(options);
    if (scope === '')
      throw new UsageFailure('--variable-scope needs the ID or the key of a process or an element');
    if (variables === undefined && edits.paths.length === 0) {
      if (scope !== undefined) throw new UsageFailure('--variable-scope needs --variables, --set or --unset');
      if (options.refresh === undefined)
        throw new UsageFailure(
          `Without a correction, ${newFlagsIn(options).join(' and ')} would do nothing. To compute a copy again, name it with --refresh`,
        );
    }
    const json = variables === undefined ? undefined : await jsonObjectArgument(variables, '--variables');
    return new Correction(rest, options, edits, json);
  }

  /** Gives the values of the edits their types, before any incident is corrected. */
  async readTypesIn(incidents: readonly Incident[]): Promise<void> {
    const keys = incidents.flatMap((each) => [
      each.processInstanceKey,
      each.rootProcessInstanceKey ?? each.processInstanceKey,
    ]);
    this.#edits = await this.editArguments.typed((path) => storedTypesAt(path, keys, this.rest));
  }

  /** The first incident of a group sends the correction or its dry run, and the others share its outcome. */
  async applyTo({ incidentKey }: Incident, selected: readonly Incident[]): Promise<void> {
    this.#groups ??= groupsOf(selected);
    const group = this.#groups.get(incidentKey) ?? { incidentKeys: [incidentKey] };
    group.sent ??= this.#send(group.incidentKeys).catch((error: unknown) => {
      if (error instanceof RestFailure && error.isBusy) group.sent = undefined;
      throw error;
    });
    await group.sent;
  }

  /** Empty if no correction was accepted, or if the server does not report changes. */
  report(): Report {
    if (this.#isUnchecked) return { lines: [UNCHECKED_NOTE], fields: { note: UNCHECKED_NOTE } };
    return reportOf(this.#results, this.#edits, this.options.dryRun === true);
  }

  async #send(incidentKeys: readonly string[]): Promise<void> {
    const [first = '', ...others] = incidentKeys;
    const isDryRun = this.options.dryRun === true;
    const path = `/grevy/incidents/${first}/correction${isDryRun ? '/dry-run' : ''}`;
    const needsNewServer = newFlagsIn(this.options).length > 0;
    const asksForChanges = this.#asksForChanges && !needsNewServer && !isDryRun;
    const members = this.#members();
    if (others.length > 0) members.push(`"otherIncidentKeys":${JSON.stringify(others)}`);
    if (needsNewServer) members.push('"reportResult":true');
    if (asksForChanges) members.push('"reportChanges":true');
    try {
      const result = await this.rest.sendText<Partial<EditResult> | undefined>(
        'POST',
        path,
        `{${members.join(',')}}`,
      );
      if (result?.changes !== undefined) this.#results.push({ ...result, changes: result.changes });
    } catch (error) {
      if (!(error instanceof RestFailure)) throw error;
      if (!isFromOlderServer(error, path)) throw withFlags(error);
      if (needsNewServer) throw upgradeAdvice(this.options, error);
      if (isDryRun) {
        this.#isUnchecked = true;
        return;
      }
      if (asksForChanges && error.message.includes('[reportChanges]')) {
        this.#asksForChanges = false;
        return this.#send(incidentKeys);
      }
      if (others.length === 0) throw new RestFailure(UPGRADE_ADVICE, error.status, error.code);
      await this.#sendOneByOne(incidentKeys);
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
    // A gateway of 1.3 would store the placeholder, but it rejects a request with `refresh`.
    if (refresh.length > 0 || mayHaveHiddenPart(variables ?? ''))
      members.push(`"refresh":${JSON.stringify(refresh)}`);
    if (refreshCopies === true) members.push('"refreshCopies":true');
    if (force === true) members.push('"force":true');
    return members;
  }

  /** Grevy 1.3 corrects one incident at a time. No incident is retried unless all were corrected. */
  async #sendOneByOne(incidentKeys: readonly string[]): Promise<void> {
    for (const [index, key] of incidentKeys.entries()) {
      await this.#send([key]).catch((error: unknown) => {
        if (index === 0 || !(error instanceof RestFailure)) throw error;
        const progress = `Until its upgrade, the server corrects incidents one by one. It has corrected ${index} of ${incidentKeys.length}`;
        throw new RestFailure(
          `${progress}, and none was retried. For incident ${key}: ${error.message}`,
          error.status,
          error.code,
        );
      });
    }
  }
}

function groupsOf(incidents: readonly Incident[]): ReadonlyMap<string, Group> {
  const groups = new Map<string, Group>();
  for (const all of groupBy(
    incidents,
    (each) => each.rootProcessInstanceKey ?? each.processInstanceKey,
  ).values()) {
    for (let from = 0; from < all.length; from += MAX_CORRECTED_INCIDENTS) {
      const group = {
        incidentKeys: all.slice(from, from + MAX_CORRECTED_INCIDENTS).map((each) => each.incidentKey),
      };
      for (const key of group.incidentKeys) groups.set(key, group);
    }
  }
  return groups;
}
