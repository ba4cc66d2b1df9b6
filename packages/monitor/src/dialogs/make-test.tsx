/**
 * The dialog that turns an instance into a test. It offers the instance's records for download, and shows the command that
 * generates the test.
 */
import { Copy } from '../parts/copy.js';
import { Folded } from '../parts/folded.js';
import { saveFile } from '../parts/save-file.js';
import { getText } from '../server/request.js';
import { ofInstance, useQuery } from '../server/use-query.js';
import { callText, commandLine } from '../format/commands.js';
import { HIDDEN } from '../format/json.js';
import { hasMasks } from '../server/masks.js';
import { ActionDialog } from './action-dialog.js';
import { formatQueryRejection } from '../format/rejections.js';

export function MakeTest({ processInstanceKey }: { processInstanceKey: string }) {
  const path = `/grevy/process-instances/${encodeURIComponent(processInstanceKey)}/records`;
  const file = `${processInstanceKey}.jsonl`;
  const { value: records, rejection } = useQuery(path, () => getText(path), ofInstance(processInstanceKey));
  return (
    <ActionDialog
      title="Make a test"
      effect="This does not change the instance."
      action="Download"
      isReady={records !== undefined}
      send={() => {
        saveFile(file, records ?? '', 'application/x-ndjson');
        return Promise.resolve(undefined);
      }}
    >
      <p>The test takes the same path as this instance, with the same process, without a server.</p>
      {rejection !== undefined ? (
        <p class="red" role="alert">
          {formatQueryRejection(rejection)}
        </p>
      ) : (
        <>
          <h3>1. Download the history</h3>
          <p class="soft">The file includes the process and the variables.</p>
          {hasMasks() && records?.includes(HIDDEN) === true && (
            <p class="soft">Masked values are not included. The test may need them.</p>
          )}
          <h3>2. Generate the test</h3>
          <Copy text={commandLine('replay', file, '--as-test')} />
          <Folded summary="Show API request">
            <Copy text={callText('GET', path)} />
          </Folded>
        </>
      )}
    </ActionDialog>
  );
}
