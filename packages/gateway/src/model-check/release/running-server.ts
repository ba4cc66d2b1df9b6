/** What the checks of a release and of a migration read from a server. */
import type { BoundModel, InstanceGroup, RunningVersion } from '@grevy/api';
import type { InstanceState } from '@grevy/bpmn/data-flow';

export interface RunningServer {
  versions(): Promise<readonly RunningVersion[]>;
  /** The process comes first. */
  modelsOf(processDefinitionKey: string): Promise<readonly BoundModel[]>;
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
