/** The versions of one form id or resource id of one tenant. The number of a deleted version is not used again (spec 14 §3). */
import { NO_KEY, type Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';

export const numberedVersions = object((field) => ({
  /** Highest version that there ever was. */
  latestVersion: field.int(0),
  /** The key of the newest version that exists, or -1 if none is left. */
  latestKey: field.key(NO_KEY),
  /** The keys of all existing versions, ascending. */
  keys: field.keys(),
}));
export type NumberedVersions = Infer<typeof numberedVersions>;

export function withNumberedVersion(
  versions: NumberedVersions | undefined,
  key: Key,
  version: number,
): NumberedVersions {
  const others = (versions?.keys ?? []).filter((other) => other !== key);
  const keys = [...others, key].sort((a, b) => a - b);
  const latestVersion = Math.max(version, versions?.latestVersion ?? 0);
  return { latestVersion, latestKey: keys.at(-1) ?? NO_KEY, keys };
}

export function withoutNumberedVersion(versions: NumberedVersions, key: Key): NumberedVersions {
  const keys = versions.keys.filter((other) => other !== key);
  return { ...versions, latestKey: keys.at(-1) ?? NO_KEY, keys };
}
