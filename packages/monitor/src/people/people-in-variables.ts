/**
 * Finds the users whose usernames are in a task's variables. The model determines which variables hold usernames; nothing is
 * guessed from the values.
 */
import type { StoredNames, Variable } from '@grevy/api';
import { modelOf } from '../diagram/model.js';
import type { People } from '../forms/named-people.js';
import { valueAt } from '../forms/schema.js';
import { post } from '../server/request.js';

const ACTOR_CALL = /^=\s*(?:started|completed) by\s*\([^()]*\)\s*$/;
const PATH = /^=\s*([\p{L}\p{N}_.]+)\s*$/u;

export async function peopleIn(
  variables: readonly Variable[],
  processDefinitionKey: string,
): Promise<People> {
  const found = usernamePathsIn((await modelOf(processDefinitionKey)).xml).flatMap((path) => {
    const [name, ...fields] = path.split('.');
    const variable = variables.find((each) => each.name === name && !each.isTruncated);
    const username = variable && valueAt(JSON.parse(variable.value), fields);
    return typeof username === 'string' ? [{ path, username }] : [];
  });
  if (found.length === 0) return new Map();
  const usernames = [...new Set(found.map(({ username }) => username))];
  const { users } = await post<StoredNames>('/grevy/people/names/search', { usernames });
  return new Map(
    found.flatMap(({ path, username }) => {
      const name = users.find(({ id }) => id === username)?.name;
      return name ? [[path, { username, name }] as const] : [];
    }),
  );
}

/**
 * Returns the variable paths that hold usernames: those that are set from `started by()` or `completed by()`, and those that name
 * a task's assignee.
 */
function usernamePathsIn(xml: string): readonly string[] {
  const model = new DOMParser().parseFromString(xml, 'text/xml');
  return [...model.querySelectorAll('input, output, script, assignmentDefinition')].flatMap((node) => {
    const isActor = ACTOR_CALL.test(node.getAttribute('source') ?? node.getAttribute('expression') ?? '');
    const target = node.getAttribute('target') ?? node.getAttribute('resultVariable');
    return (isActor ? target : PATH.exec(node.getAttribute('assignee') ?? '')?.[1]) ?? [];
  });
}
