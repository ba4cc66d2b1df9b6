/** A dialog that counts the items of a batch operation, and starts the operation for these items. */
import type { ComponentChildren } from 'preact';
import { callText } from '../format/commands.js';
import { counted, numberText } from '../format/numbers.js';
import type { Selection } from '../instances/selection.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { ActionDialog, type ActionDialogProps } from './action-dialog.js';
import { useBatch } from './use-batch.js';

interface BatchDialogProps
  extends
    Pick<Selection, 'filter' | 'onStarted'>,
    Pick<ActionDialogProps, 'subtitle' | 'isDangerous' | 'close'> {
  readonly verb: string;
  /** The verb as in "Canceling 3 instances". If it is set, the operation is held back while the user can undo it. */
  readonly pending?: string;
  readonly noun?: string;
  readonly path: string;
  /** The fields of the request besides its filter. */
  readonly options?: object | undefined;
  readonly command?: string;
  /** Renders the content. `items` is undefined until the server has counted, and `what` is a phrase such as "3 instances". */
  readonly children: (items: number | undefined, what: string) => ComponentChildren;
}

export function BatchDialog(props: BatchDialogProps) {
  const { verb, pending, noun = 'instance', path, filter, options, onStarted, command, ...dialog } = props;
  const body = { filter, ...options };
  const { items, status, start } = useBatch(path, filter, onStarted);
  const what = items === undefined ? `${noun}s` : counted(items, noun);
  const send = async () =>
    pending === undefined ? start(body) : { text: `${pending} ${what}`, held: () => start(body) };
  return (
    <ActionDialog
      {...dialog}
      title={`${verb} ${what}`}
      action={`${verb} ${what}`}
      isReady={Boolean(items)}
      send={send}
    >
      {items === undefined && <p>{status}</p>}
      {props.children(items, what)}
      <SameAs command={command} call={callText('POST', path, jsonOf(body, 2))} />
    </ActionDialog>
  );
}

/** Says how many of the `count` selected instances the operation skips, followed by the reason. */
export function Skipped({
  items,
  count,
  children,
}: {
  items: number | undefined;
  count: number;
  children: ComponentChildren;
}) {
  if (items === undefined || items >= count) return null;
  return (
    <p class="soft">
      Skips {numberText(count - items)} of the {numberText(count)} selected. {children}
    </p>
  );
}
