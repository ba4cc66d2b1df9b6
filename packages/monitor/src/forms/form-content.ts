/** Loads forms with the variables that they read. */
import type { ProcessDefinition, SearchPage, UserTask, Variable } from '@grevy/api';
import { peopleIn } from '../people/people-in-variables.js';
import { get, post } from '../server/request.js';
import type { FormContent } from './form-viewer.js';
import type { People } from './named-people.js';

/** The maximum page size of a search. */
const MAX_VARIABLES = 10_000;

const EMBEDDED_FORM = 'camunda-forms:bpmn:';
const MISSING_FORM: FormContent = { schema: undefined, variables: new Map() };

/** The response to a request for a form. It is an empty string if the server sends no body. */
type FormResponse = { readonly schema: string } | '';

export interface TaskContent {
  /** Undefined for a task that has no form, or an external one. */
  readonly form: FormContent | undefined;
  /** All variables that are visible to the task. Long values are truncated. */
  readonly variables: readonly Variable[];
  readonly people: People;
}

export async function startFormOf({
  processDefinitionKey,
  hasStartForm,
}: Pick<ProcessDefinition, 'processDefinitionKey' | 'hasStartForm'>): Promise<FormContent | undefined> {
  if (!hasStartForm) return undefined;
  const form = await get<FormResponse>(`/process-definitions/${processDefinitionKey}/form`);
  return form === '' ? MISSING_FORM : { schema: form.schema, variables: new Map() };
}

export async function contentOf(task: UserTask): Promise<TaskContent> {
  const path = `/user-tasks/${task.userTaskKey}`;
  const search = () =>
    post<SearchPage<Variable>>(`${path}/effective-variables/search`, { page: { limit: MAX_VARIABLES } });
  const [form, { items: variables }] = await Promise.all([get<FormResponse>(`${path}/form`), search()]);
  // Showing people's names needs the model. A user who may not read the model can still do the task, and sees usernames instead.
  const people = await peopleIn(variables, task.processDefinitionKey).catch((): People => new Map());
  if (form === '') {
    const namesForm = task.formKey !== null || task.externalFormReference?.startsWith(EMBEDDED_FORM) === true;
    return { form: namesForm ? MISSING_FORM : undefined, variables, people };
  }
  // Only variables whose name occurs in the schema are loaded in full, because the form cannot read any others.
  const { schema } = form;
  const unescaped = schema.replace(/\\u([\da-f]{4})/gi, (_escape, code: string) =>
    String.fromCharCode(parseInt(code, 16)),
  );
  const load = async (all: readonly Variable[]) => {
    const named = all.filter(({ name }) => unescaped.includes(name));
    return new Map(await Promise.all(named.map((variable) => wholeEntry(path, variable))));
  };
  const reload = async () => load((await search()).items);
  return { form: { schema, variables: await load(variables), people, reload }, variables, people };
}

/**
 * Loads the untruncated value of a variable. It uses the task's endpoint, because a user who works on a task may lack the
 * permission to read the instance.
 */
async function wholeEntry(
  taskPath: string,
  { name, value, isTruncated }: Variable,
): Promise<[string, string]> {
  if (!isTruncated) return [name, value];
  const { items } = await post<SearchPage<Variable>>(
    `${taskPath}/effective-variables/search?truncateValues=false`,
    { filter: { name } },
  );
  // For an ended task, the server may have only a truncated copy of a value that was overwritten later. Such a value is read as
  // null.
  return [name, items[0]?.isTruncated === false ? items[0].value : 'null'];
}
