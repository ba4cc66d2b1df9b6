/** Loads the source and target versions of a migration, and lets the user choose among them. */
import type { ProcessDefinition, SearchPage } from '@grevy/api';
import { countsOf } from '../process/counts.js';
import { MAX_VERSIONS, ofOneTenant, versionsOf, versionsWith } from '../process/versions.js';
import { post } from '../server/request.js';

/** A process, or one version of it. */
export interface ProcessScope {
  readonly processDefinitionId: string;
  readonly processDefinitionKey?: string;
  readonly tenantId?: string;
}

export interface Definitions {
  /** The version that the scope names, or else the versions that have running instances, the newest first. */
  readonly sources: readonly ProcessDefinition[];
  /**
   * The versions of the process, the newest first, then the latest version of each other process. Deleted and draining versions
   * are left out.
   */
  readonly targets: readonly ProcessDefinition[];
}

/** @param selected the filter of the selected instances, whose versions are the only sources */
export async function definitionsOf(
  scope: ProcessScope,
  selected: object | undefined,
  signal: AbortSignal,
): Promise<Definitions> {
  const { items } = await versionsOf(scope.processDefinitionId, signal);
  const versions = ofOneTenant(items, scope.tenantId ?? null);
  const filter = { isLatestVersion: true, tenantId: versions[0]?.tenantId };
  const request = { filter, sort: [{ field: 'name' }], page: { limit: MAX_VERSIONS } };
  const [sources, latest] = await Promise.all([
    scope.processDefinitionKey === undefined
      ? countsOf(versions, signal).then(({ runningVersions }) =>
          selected === undefined ? runningVersions : versionsWith(selected, runningVersions, signal),
        )
      : versions.filter(({ processDefinitionKey }) => processDefinitionKey === scope.processDefinitionKey),
    post<SearchPage<ProcessDefinition>>('/process-definitions/search', request, signal),
  ]);
  const others = latest.items.filter((each) => each.processDefinitionId !== scope.processDefinitionId);
  return { sources, targets: [...versions, ...others].filter(({ state }) => state === 'ACTIVE') };
}

/**
 * Formats a process version for display.
 * @param ownId the ID of the process that the dialog is about, whose name is omitted
 */
export function definitionName(definition: ProcessDefinition, ownId: string): string {
  const { processDefinitionId, name, version, versionTag } = definition;
  const start = processDefinitionId === ownId ? 'Version' : `${name ?? processDefinitionId}, version`;
  return `${start} ${version}${versionTag === null ? '' : ` · ${versionTag}`}`;
}

interface DefinitionChoiceProps {
  readonly label: string;
  readonly definitions: readonly ProcessDefinition[];
  readonly chosen: ProcessDefinition | undefined;
  readonly ownId: string;
  readonly onChange: (processDefinitionKey: string) => void;
}

export function DefinitionChoice({ label, definitions, chosen, ownId, onChange }: DefinitionChoiceProps) {
  return (
    <label class="check">
      <span>{label}</span>
      <select
        aria-label={label}
        value={chosen?.processDefinitionKey ?? ''}
        onChange={({ currentTarget }) => onChange(currentTarget.value)}
      >
        {chosen === undefined && <option value="">Choose…</option>}
        {definitions.map((each) => (
          <option key={each.processDefinitionKey} value={each.processDefinitionKey}>
            {definitionName(each, ownId)}
          </option>
        ))}
      </select>
    </label>
  );
}
