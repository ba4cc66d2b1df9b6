/** A button that copies a text, which may have to be loaded first. */
import { useState } from 'preact/hooks';
import { formatRejection } from '../format/rejections.js';
import { Icon } from './icon.js';
import { tell } from './stage.js';

const CONFIRMATION_MS = 1_500;

interface CopyButtonProps {
  /** Names the button for screen readers, and says what is copied. */
  readonly label: string;
  /** The button's visible text. Without it, the button shows an icon. */
  readonly caption?: string;
  readonly text: () => string | Promise<string>;
}

export function CopyButton({ label, caption, text }: CopyButtonProps) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    try {
      await writeToClipboard(await text());
      setCopied(true);
      setTimeout(() => setCopied(false), CONFIRMATION_MS);
    } catch (error) {
      tell({ text: `Nothing was copied. ${formatRejection(error)}` });
    }
  };
  return (
    <button
      type="button"
      class={caption === undefined ? 'ghost square copy' : 'link copy'}
      aria-label={label}
      title={label}
      onClick={() => void copy()}
    >
      {caption ?? <Icon name={isCopied ? 'done' : 'copy'} />}
      {caption !== undefined && isCopied && <Icon name="done" size={12} />}
      <span class="copied" role="status">
        {isCopied && 'Copied'}
      </span>
    </button>
  );
}

async function writeToClipboard(text: string): Promise<void> {
  if (isSecureContext) return navigator.clipboard.writeText(text);
  // The Clipboard API needs a secure context. Over plain HTTP from another machine, only `execCommand` works.
  const onCopy = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', onCopy);
  // oxlint-disable-next-line typescript/no-deprecated -- it has no successor for such pages
  const isCopied = document.execCommand('copy');
  document.removeEventListener('copy', onCopy);
  if (!isCopied) throw new Error('The browser does not allow copying on this page.');
}
