/** The drop-down list that selects one version of a process, or all versions. */
import type { ProcessDefinition } from '@grevy/api';
import { setQuery } from '../address.js';
import { queryOf, withoutTerms } from '../instances/filter.js';

interface VersionChoiceProps {
  readonly versions: readonly ProcessDefinition[];
  readonly chosen: string;
  /** The current search text. Its `version:` term is removed when the user selects a version. */
  readonly text: string | undefined;
}

const STATE_NOTES = { ACTIVE: '', DRAINING: ' (draining)', DELETED: ' (deleted)' } as const;

export function VersionChoice({ versions, chosen, text }: VersionChoiceProps) {
  const latest = versions.find(({ state }) => state === 'ACTIVE');
  return (
    <select
      aria-label="Version"
      value={chosen}
      onChange={({ currentTarget }) =>
        setQuery({
          version: currentTarget.value,
          ...(text !== undefined && { q: queryOf(withoutTerms(text, 'version')) }),
        })
      }
    >
      {versions.length > 1 && <option value="all">All versions</option>}
      {versions.map(({ version, versionTag, state }) => (
        <option key={version} value={version}>
          Version {version}
          {versionTag === null ? '' : ` · ${versionTag}`}
          {version === latest?.version ? ' (latest)' : STATE_NOTES[state]}
        </option>
      ))}
    </select>
  );
}
