/** The interface through which the checks before a deployment or a migration read from a running server. */
import type { BoundModel, InstanceGroup, OpenLink, RunningVersion, ScheduleState } from '@grevy/api';
import type { InstanceState } from '@grevy/bpmn/data-flow';

export interface RunningServer {
  versions(): Promise<readonly RunningVersion[]>;
  /** Returns a deployed process, followed by the models that it links to. */
  modelsOf(processDefinitionKey: string): Promise<readonly BoundModel[]>;
  formOf(formKey: string): Promise<BoundModel>;
  scheduleOf(processDefinitionId: string): Promise<ScheduleState>;
  statesOf(
    processDefinitionKey: string,
    request: {
      readonly paths: readonly (readonly string[])[];
      readonly processInstanceKeys?: readonly string[];
    },
  ): Promise<readonly InstanceGroup[]>;
}

export function stateOf(group: InstanceGroup): InstanceState {
  return { ...group, variables: group.values.flatMap(({ path }) => (path.length === 1 ? path : [])) };
}

/**
 * The model files that running instances depend on. A form key maps to the form of an open task. A process definition key maps to
 * a called process and its linked models.
 */
export type OpenFiles = Map<string, readonly BoundModel[]>;

/**
 * Loads the forms and called processes that `links` refer to, and adds the missing ones to `files`. If a form is among the
 * already loaded models in `bound`, it is reused, which saves a request and needs no permission.
 */
export async function loadOpenFiles(
  files: OpenFiles,
  links: readonly OpenLink[],
  bound: readonly BoundModel[],
  server: Pick<RunningServer, 'modelsOf' | 'formOf'>,
): Promise<void> {
  for (const { kind, key } of links)
    if (!files.has(key))
      files.set(
        key,
        kind === 'process'
          ? await server.modelsOf(key)
          : [bound.find((model) => model.key === key) ?? (await server.formOf(key))],
      );
}
