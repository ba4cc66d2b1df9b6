/**
 * Lists the parts of deployed files that the engine does not execute. It is a dialog, because a notice would disappear before it
 * is read.
 */
import { Dialog } from '../parts/dialog.js';
import { counted } from '../format/numbers.js';

export function ModelWarnings({ messages }: { readonly messages: readonly string[] }) {
  return (
    <Dialog
      title={`Deployed with ${counted(messages.length, 'warning')}`}
      subtitle="These parts are not executed."
    >
      {messages.map((message, index) => (
        <p class="model-warning" key={index}>
          {message}
        </p>
      ))}
    </Dialog>
  );
}
