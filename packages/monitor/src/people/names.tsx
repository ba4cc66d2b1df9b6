/** Shows users and groups by their stored names, and by their IDs where they have none (ADR 205). */
import type { StoredNames } from '@grevy/api';
import { SharedValue, useSharedValue } from '../parts/shared-value.js';
import { post } from '../server/request.js';
import { NameCache } from './name-cache.js';

export interface Names {
  readonly user: (username: string) => string;
  readonly group: (groupId: string) => string;
}

const version = new SharedValue(0);
const cache = new NameCache(
  (request) => post<StoredNames>('/grevy/people/names/search', request),
  () => (version.value += 1),
);

const NAMES: Names = {
  user: (username) => cache.nameOf('USER', username),
  group: (groupId) => cache.nameOf('GROUP', groupId),
};

/** Returns functions that look up display names during a render. The component re-renders when missing names have loaded. */
export function useNames(): Names {
  useSharedValue(version);
  return NAMES;
}

/** Shows a user's display name. The tooltip has the username, because two people may have the same name. */
export function UserName({ username }: { username: string }) {
  const name = useNames().user(username);
  return <bdi title={name === username ? undefined : username}>{name}</bdi>;
}
