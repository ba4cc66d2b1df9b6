/** `--variables`, `--variable-scope` and `--refresh`: one correction for the selected incidents of each call hierarchy (ADR 312). */
import type { CorrectedVariable, CorrectionResult, Incident } from '@grevy/api';
import { MAX_CORRECTED_INCIDENTS } from '@grevy/protocol';
import { formatCorrectionReason, type OptionSyntax } from '@grevy/protocol/correction-words';
import { groupBy } from '@grevy/protocol/group-by';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import { UsageFailure } from '../../terminal/failure.js';
import { jsonObjectArgument } from '../../terminal/json-argument.js';
import { isInt64 } from '../../terminal/key-argument.js';
import { formatChange, summedChanges } from './corrected-variables.js';

export interface CorrectionOptions {
  /** JSON, `@FILE` or `-`. */
  readonly variables?: string;
  /** The ID or the key of a process or an element. */
  readonly variableScope?: string;
  readonly refresh?: readonly string[];
}

interface Group {
  readonly incidentKeys: readonly string[];
  sent?: Promise<void> | undefined;
}

const FLAG_SYNTAX: OptionSyntax = {
  refresh: (names) => names.map((name) => `--refresh ${name}`).join(' '),
  scope: (elementId) => `--variable-scope ${elementId}`,
};

export class Correction {
  /** One list for each response that has reported them. */
  readonly #changes: (readonly CorrectedVariable[])[] = [];
  /** A gateway of 1.4 rejects the request for a report. */
  #asksForChanges = true;
  /** By the key of each incident. */
  #groups: ReadonlyMap<string, Group> | undefined;

  /** @param members of the request, as JSON text so that numbers keep every digit */
  private constructor(
    private readonly rest: RestClient,
    private readonly members: string,
  ) {}

  /** Undefined if the options ask for no correction. */
  static async of(options: CorrectionOptions, rest: RestClient): Promise<Correction | undefined> {
    const { variableScope: scope, refresh = [] } = options;
    if (scope === '')
      throw new UsageFailure('--variable-scope needs the ID or the key of a process or an element');
    if (options.variables === undefined && scope !== undefined)
      throw new UsageFailure('--variable-scope needs --variables');
    if (options.variables === undefined && refresh.length === 0) return undefined;
    const variables = await jsonObjectArgument(options.variables ?? '{}', '--variables');
    let members = `"variables":${variables}`;
    if (scope !== undefined)
      members = isInt64(scope)
        ? `"localVariables":[{"scopeKey":"${scope}",${members}}]`
        : `${members},"scopeId":${JSON.stringify(scope)}`;
    // A gateway of 1.3 would store the placeholder, but it rejects a request with `refresh`.
    if (refresh.length > 0 || mayHaveHiddenPart(variables))
      members += `,"refresh":${JSON.stringify(refresh)}`;
    return new Correction(rest, members);
  }

  /** The first incident of a group sends the correction, and the others share its outcome. */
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
  report(): { readonly lines: readonly string[]; readonly fields: object } {
    if (this.#changes.length === 0) return { lines: [], fields: {} };
    const changes = summedChanges(this.#changes.flat());
    const lines =
      changes.length === 0 ? ['The variables had these values already.'] : changes.map(formatChange);
    return { lines, fields: { variables: changes } };
  }

  async #send(incidentKeys: readonly string[]): Promise<void> {
    const [first = '', ...others] = incidentKeys;
    const path = `/grevy/incidents/${first}/correction`;
    const more = others.length === 0 ? '' : `,"otherIncidentKeys":${JSON.stringify(others)}`;
    const report = this.#asksForChanges ? ',"reportChanges":true' : '';
    try {
      const body = `{${this.members}${more}${report}}`;
      const result = await this.rest.sendText<Partial<CorrectionResult> | undefined>('POST', path, body);
      if (result?.changes !== undefined) this.#changes.push(result.changes);
    } catch (error) {
      if (!(error instanceof RestFailure)) throw error;
      if (report !== '' && error.status === 400 && error.message.includes('[reportChanges] is unknown')) {
        this.#asksForChanges = false;
        return this.#send(incidentKeys);
      }
      if (!isFromOlderServer(error, path)) throw withFlags(error);
      if (others.length === 0) throw new RestFailure(UPGRADE_ADVICE, error.status, error.code);
      await this.#sendOneByOne(incidentKeys);
    }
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

const UPGRADE_ADVICE =
  'This correction needs Grevy 1.4 on every broker and gateway. Until the upgrade has finished, set the real values of the ' +
  'variables and their local copies with "grevy set variables --local", and run this command without a correction.';

/** The server's own words are right for the reasons that name no option, including those that only a newer server knows. */
function withFlags(failure: RestFailure): RestFailure {
  const { reason, status, code } = failure;
  if (
    reason?.kind !== 'OUTDATED_COPIES' &&
    reason?.kind !== 'AMBIGUOUS_NAME' &&
    reason?.kind !== 'FIELD_OF_INPUT'
  )
    return failure;
  return new RestFailure(`${formatCorrectionReason(reason, FLAG_SYNTAX)} (${code})`, status, code, reason);
}

function isFromOlderServer({ status, message }: RestFailure, path: string): boolean {
  if (status === 400) return /\[(?:otherIncidentKeys|scopeId|refresh)\] is unknown/.test(message);
  return message.includes(status === 404 ? path : 'Finish the upgrade');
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
