/** A dialog whose action is a single request. It also shows that request, and the command that does the same. */
import { callText } from '../format/commands.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { send } from '../server/request.js';
import { ActionDialog, type ActionDialogProps } from './action-dialog.js';

interface RequestDialogProps extends Omit<ActionDialogProps, 'send' | 'children'> {
  readonly method?: 'POST' | 'PUT' | 'PATCH';
  readonly path: string;
  readonly body: object | undefined;
  readonly command?: string | undefined;
  /** The notice to show if the request succeeds. */
  readonly done: string;
  /** If this notice is set, it is shown first, and the request is held back while the user can undo it. */
  readonly pending?: string;
  readonly children?: ActionDialogProps['children'];
}

export function RequestDialog(props: RequestDialogProps) {
  const { method = 'POST', path, body, command, done, pending, children, ...dialog } = props;
  const request = async () => {
    await send(method, path, body ?? {});
    return { text: done };
  };
  return (
    <ActionDialog
      {...dialog}
      send={pending === undefined ? request : async () => ({ text: pending, held: request })}
    >
      {children}
      <SameAs command={command} call={callText(method, path, body && jsonOf(body))} />
    </ActionDialog>
  );
}
