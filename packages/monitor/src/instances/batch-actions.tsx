/**
 * The less common batch actions on selected instances. Move and Migrate need a model, so they are offered only in the list of a
 * single process.
 */
import { DeleteInstances } from '../dialogs/batch-delete.js';
import { MoveInstances } from '../dialogs/batch-move.js';
import { EraseCases } from '../dialogs/erase.js';
import { ChangeSuspensions } from '../dialogs/suspension.js';
import type { ProcessScope } from '../migration/definitions.js';
import { Migrate } from '../migration/migrate.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { NEEDS } from '../sign-in/needs.js';
import type { Selection } from './selection.js';

interface BatchActionsProps {
  readonly count: number;
  readonly selection: Selection;
  readonly within: Partial<ProcessScope>;
}

export function BatchActions({ count, selection, within }: BatchActionsProps) {
  const { processDefinitionId } = within;
  const scope = processDefinitionId === undefined ? undefined : { ...within, processDefinitionId };
  return (
    <>
      {(['suspend', 'resume'] as const).map((change) => (
        <WriteButton
          key={change}
          needs={NEEDS.batchSuspend(processDefinitionId)}
          onClick={() => openDialog(<ChangeSuspensions change={change} count={count} {...selection} />)}
        >
          {change === 'suspend' ? 'Suspend…' : 'Resume…'}
        </WriteButton>
      ))}
      {scope !== undefined && (
        <>
          <WriteButton
            needs={NEEDS.batchMove(processDefinitionId)}
            onClick={() => openDialog(<MoveInstances scope={scope} selection={selection} />)}
          >
            Move…
          </WriteButton>
          <WriteButton
            needs={NEEDS.batchMigrate(processDefinitionId)}
            onClick={() => openDialog(<Migrate scope={scope} count={count} selection={selection} />)}
          >
            Migrate…
          </WriteButton>
        </>
      )}
      <WriteButton
        needs={NEEDS.batchDelete(processDefinitionId)}
        onClick={() => openDialog(<DeleteInstances count={count} {...selection} />)}
      >
        Delete…
      </WriteButton>
      <WriteButton
        needs={NEEDS.batchDelete(processDefinitionId)}
        onClick={() => openDialog(<EraseCases filter={selection.filter} onErased={selection.onStarted} />)}
      >
        Erase…
      </WriteButton>
    </>
  );
}
