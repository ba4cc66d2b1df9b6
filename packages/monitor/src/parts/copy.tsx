/** A text with a button that copies it. */
import { CopyButton } from './copy-button.js';
import { Folded } from './folded.js';

export function Copy({ text }: { text: string }) {
  return (
    <div class="code">
      <pre tabIndex={0}>{text}</pre>
      <CopyButton label="Copy" text={() => text} />
    </div>
  );
}

/**
 * A collapsed section that shows the CLI command and the API request that are equivalent to a dialog's action.
 * @param command the CLI command, or undefined if only the API offers the action
 */
export function SameAs({ command, call }: { command?: string | undefined; call: string }) {
  return (
    <Folded summary={command === undefined ? 'Show API request' : 'Show CLI command and API request'}>
      {command !== undefined && <Copy text={command} />}
      <Copy text={call} />
    </Folded>
  );
}
