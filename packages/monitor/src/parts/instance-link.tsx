/** The key of a process instance, as a link to its page. */
import { toInstance } from '../address.js';
import { Key } from './key.js';

export function InstanceLink({ instanceKey }: { instanceKey: string }) {
  return (
    <a class="link" href={toInstance(instanceKey)}>
      <Key value={instanceKey} />
    </a>
  );
}
