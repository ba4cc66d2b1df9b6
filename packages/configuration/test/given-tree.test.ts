// The values below the prefix of a tree setting.
import { expect, it, vi } from 'vitest';
import { readConfiguration } from '../src/read-configuration.js';
import { SETTINGS } from '../src/settings/settings.js';

/** Counts how often a name is normalized, which does not depend on the speed of the machine. */
function stepsToRead(count: number): number {
  const names = Array.from(
    { length: count },
    (_, index) => `CAMUNDA_SECURITY_INITIALIZATION_USERS_${index}_NAME`,
  );
  const lowerCase = vi.spyOn(String.prototype, 'toLowerCase');
  const { configuration } = readConfiguration({
    environment: Object.fromEntries(names.map((name) => [name, 'a'])),
  });
  const steps = lowerCase.mock.calls.length;
  lowerCase.mockRestore();
  expect(configuration.givenLeaves(SETTINGS['camunda.security.initialization'])).toHaveLength(count);
  return steps;
}

it('reads ten times the users in at most ten times the steps', () => {
  expect(stepsToRead(400)).toBeLessThanOrEqual(10 * stepsToRead(40));
});
