/** Loads and shows the case names of process instances, on pages whose own data has only the instance keys. */
import type { ListedInstance, SearchPage } from '@grevy/api';
import { type ComponentChildren, createContext } from 'preact';
import { useContext, useRef } from 'preact/hooks';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { useDeniedText } from '../sign-in/denial.js';
import { NEEDS } from '../sign-in/needs.js';
import { Key } from './key.js';

const KEYS_PER_REQUEST = 1_000;

/**
 * The display names of process instances, by instance key. A name is null if the instance has no name, has expired, or may not be
 * read by the user.
 */
type Names = ReadonlyMap<string, string | null>;

const KnownNames = createContext<Names>(new Map());

interface CaseNamesProps {
  /** The instance keys of all `CaseName` components among the children. */
  readonly keys: readonly (string | null | undefined)[] | undefined;
  readonly children: ComponentChildren;
}

/** Provides the case names to its children. It loads them in one request, and later requests only the names of new keys. */
export function CaseNames({ keys = [], children }: CaseNamesProps) {
  const known = useRef<Names>(new Map());
  const mayRead = useDeniedText(NEEDS.readInstances(undefined)) === undefined;
  const missing = [...new Set(keys)]
    .filter((key): key is string => typeof key === 'string' && !known.current.has(key))
    .slice(0, KEYS_PER_REQUEST);
  const query = mayRead && missing.length > 0 ? missing.join() : undefined;
  useQuery(
    query,
    async (signal) => {
      const names = await namesOf(missing, signal);
      known.current = new Map([...known.current, ...names]);
    },
    never,
  );
  return <KnownNames.Provider value={known.current}>{children}</KnownNames.Provider>;
}

export function CaseName({ instanceKey }: { instanceKey: string }) {
  const name = useContext(KnownNames).get(instanceKey) ?? null;
  return name === null ? (
    <Key value={instanceKey} />
  ) : (
    <bdi class="case-name" title={`${name}\n${instanceKey}`}>
      {name}
    </bdi>
  );
}

async function namesOf(keys: readonly string[], signal: AbortSignal): Promise<Names> {
  const request = { filter: { processInstanceKey: { $in: keys } }, page: { limit: keys.length } };
  const { items } = await post<SearchPage<ListedInstance>>(
    '/grevy/process-instances/search',
    request,
    signal,
  );
  const names = new Map(items.map(({ processInstanceKey, caseName }) => [processInstanceKey, caseName]));
  return new Map(keys.map((key) => [key, names.get(key) ?? null]));
}
