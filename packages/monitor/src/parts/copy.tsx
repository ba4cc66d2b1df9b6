/** A text with a button that copies it. */
import { useState } from 'preact/hooks';
import { Icon } from './icon.js';

const SHOWN_MS = 1_500;

/** Text to copy. Without a clipboard, as over plain HTTP from another machine, it can be selected. */
export function Copy({ text }: { text: string }) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    // Only where the browser trusts the connection is there a clipboard, whatever the types say.
    const clipboard = navigator.clipboard as Clipboard | undefined;
    await clipboard?.writeText(text);
    setCopied(clipboard !== undefined);
    setTimeout(() => setCopied(false), SHOWN_MS);
  };
  return (
    <div class="code">
      <pre tabIndex={0}>{text}</pre>
      <button
        type="button"
        class="ghost square"
        onClick={() => void copy()}
        aria-label={isCopied ? 'Copied' : 'Copy'}
        title="Copy"
      >
        <Icon name={isCopied ? 'done' : 'copy'} />
      </button>
    </div>
  );
}

export interface SameAction {
  readonly command: string;
  readonly call: string;
}

/** @param command undefined for what only the API can do */
export function SameAs({
  command,
  call,
}: Pick<SameAction, 'call'> & { readonly command: string | undefined }) {
  return (
    <details class="same">
      <summary>
        <Icon name="right" size={10} />
        {command === undefined ? 'Show API request' : 'Show CLI command and API request'}
      </summary>
      {command !== undefined && <Copy text={command} />}
      <Copy text={call} />
    </details>
  );
}
