/** Shows the main line of an error message. The user can expand the full message with its stack trace. */
import { linesOf, summaryOf } from '@grevy/api/error-messages';
import { Icon } from './icon.js';

export function ErrorMessage({ message }: { message: string }) {
  const summary = summaryOf(message);
  const lines = linesOf(message);
  return (
    <>
      <p class="message">{summary === '' ? 'The worker gave no error message.' : summary}</p>
      {summary !== message.trim() && (
        <details class="same trace">
          <summary>
            <Icon name="right" size={10} />
            {lines.some(({ isFrame }) => isFrame) ? 'Stack trace' : 'Full message'}
          </summary>
          <pre tabIndex={0}>
            {lines.map(({ text, isFrame }, index) => (
              <span key={index} class={isFrame ? 'frame' : ''}>{`${text}\n`}</span>
            ))}
          </pre>
        </details>
      )}
    </>
  );
}
