/**
 * The page for a process whose definition was not found. Either the process does not exist, or the user may read only its
 * instances.
 */
import { toProcess } from '../address.js';
import { InstanceTable } from '../instances/instance-table.js';
import { ProcessHint } from '../instances/process-hint.js';
import { useJobTypes } from '../server/use-job-types.js';
import { useProblems } from '../server/use-problems.js';
import { anyChange } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import { useMissingPermission } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';

interface WithoutDefinitionProps {
  readonly processDefinitionId: string;
  /** The tenant from the URL, or null if the URL names none. */
  readonly tenantId: string | null;
  /** The text of the search box. */
  readonly text: string | undefined;
}

export function WithoutDefinition({ processDefinitionId, tenantId, text }: WithoutDefinitionProps) {
  const mayReadDefinition = useMissingPermission(...NEEDS.readDefinition(processDefinitionId)) === undefined;
  const jobTypes = useJobTypes(anyChange);
  const problems = useProblems().value?.items;
  const hint = (
    <ProcessHint
      typed={processDefinitionId}
      addressOf={(id) => toProcess(id, text, undefined, tenantId ?? undefined)}
    />
  );
  if (mayReadDefinition) {
    return (
      <main class="process">
        <div class="nothing">
          <p>There is no process ‘{processDefinitionId}’.</p>
          {hint}
        </div>
      </main>
    );
  }
  return (
    <main class="process">
      <div class="title-bar">
        <h1>{processDefinitionId}</h1>
      </div>
      <div class="nothing no-diagram">
        <p>{texts.diagram.forbidden}</p>
        {hint}
      </div>
      <InstanceTable
        text={text}
        within={{ processDefinitionId, ...(tenantId !== null && { tenantId }) }}
        withinTerms={[{ name: 'process', value: processDefinitionId }]}
        where={processDefinitionId}
        showsProcess={false}
        jobTypes={jobTypes}
        problems={problems}
        concerns={anyChange}
      />
    </main>
  );
}
