// Gives each element of a random model some of the execution listeners that it may have. A user task that gets task
// listeners becomes a native one.
import { seededRandom } from '@grevy/runtime';

const TASK_LISTENERS = ['creating', 'assigning', 'updating', 'completing', 'canceling', 'canceling'].map(
  (event) => `${event}:work`,
);

/** @param model in the model language */
export function withRandomListeners(model: string, seed: number): string {
  const random = seededRandom(seed);
  const isChosen = () => random() < 1 / 3;
  return model.replaceAll(
    /^( *(?:process \S+|[\w-]+: [a-zA-Z]+(?= |$)(?! ->)))(.*)$/gm,
    (line, head, rest) => {
      const listeners = allowedListeners(line).filter(isChosen);
      const taskListeners = head.endsWith(': userTask') ? TASK_LISTENERS.filter(isChosen) : [];
      const native =
        taskListeners.length === 0
          ? ''
          : ` native=true assignee=ann taskListeners=${taskListeners.join(',')}`;
      return `${head}${native}${listeners.length === 0 ? '' : ` listeners=${listeners.join(',')}`}${rest}`;
    },
  );
}

function allowedListeners(line: string): readonly string[] {
  if (/boundaryEvent.*compensat/.test(line)) return [];
  const start = /: (start|boundary)Event/.test(line) ? [] : ['start:work', 'start:other'];
  const end = /: \w+Gateway|: endEvent.* error=/.test(line) ? [] : ['end:work', 'end:other'];
  return [...start, ...end];
}
