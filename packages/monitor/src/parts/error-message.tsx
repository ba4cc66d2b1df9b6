/** Shows the main line of an error message. The user can expand the full message with its stack trace. */
import { linesOf, summaryOf } from '@grevy/api/error-messages';
import { Folded } from './folded.js';

export function ErrorMessage({ message }: { message: string }) {
  const summary = summaryOf(message);
  const lines = linesOf(message);
  return (
    <>
      <p class="message">{summary === '' ? 'The worker gave no error message.' : summary}</p>
      {summary !== message.trim() && (
        <Folded class="trace" summary={lines.some(({ isFrame }) => isFrame) ? 'Stack trace' : 'Full message'}>
          <pre tabIndex={0}>
            {lines.map(({ text, isFrame }, index) => (
              <span key={index} class={isFrame ? 'frame' : ''}>{`${text}\n`}</span>
            ))}
          </pre>
        </Folded>
      )}
    </>
  );
}
