/** `grevy refused list|retry|discard`: manages the records that an exporter has set aside because its target rejected them. */
import { managementRequest, type ManagementOptions } from '../../management/management-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import { lineWidth, printResult, type OutputOptions } from '../../terminal/output.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { tableText, type Column } from '../../terminal/table.js';

export type RefusedAction = 'list' | 'retry' | 'discard';

export interface RefusedOptions extends ManagementOptions, OutputOptions {
  readonly exporter?: string;
}

interface RefusedFile {
  readonly brokerId: number;
  readonly partitionId: number;
  readonly exporterId: string;
  readonly records: number;
  readonly path: string;
}

interface RefusedReport {
  readonly resolved: number;
  readonly files: readonly RefusedFile[];
}

const REFUSED = '/actuator/exporting/refused';

const COLUMNS: readonly Column<RefusedFile>[] = [
  { title: 'EXPORTER', cell: ({ exporterId }) => exporterId },
  { title: 'PARTITION', cell: ({ partitionId }) => String(partitionId) },
  { title: 'BROKER', cell: ({ brokerId }) => String(brokerId) },
  { title: 'RECORDS', cell: ({ records }) => String(records) },
  { title: 'FILE', cell: ({ path }) => path },
];

/**
 * Lists, retries or discards the records that exporters have set aside.
 * @throws CommandFailure if a broker or an export target is down, or if records remain after a retry
 */
export async function refused(action: RefusedAction, options: RefusedOptions): Promise<void> {
  const { exporter } = options;
  const query = exporter === undefined ? '' : `?exporter=${encodeURIComponent(exporter)}`;
  const request =
    action === 'list'
      ? managementRequest<RefusedReport>(options, 'GET', REFUSED + query)
      : managementRequest<RefusedReport>(options, 'POST', `${REFUSED}/${action}${query}`);
  const report = await new ProgressLine(options.json !== true).during('Waiting for the brokers', request);
  const { resolved, files } = report;
  const done = {
    list: [],
    retry: [`Exported ${resolved} record(s).`],
    discard: [`Discarded ${resolved} record(s).`],
  }[action];
  const none = `No records ${exporter === undefined ? '' : `of an exporter '${exporter}' `}are set aside.`;
  printResult(
    options,
    [...done, files.length === 0 ? none : tableText(COLUMNS, files, lineWidth())].join('\n'),
    report,
  );
  if (action === 'retry' && files.length > 0) {
    throw new CommandFailure('The target still refuses records. Each line of their files has the reason.');
  }
}
