// Whatever happens to its input mappings, a job has the inputs of a new instance once no migration reports one (spec 30 §8.7).
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { variablesOfJob } from '../src/behaviours/jobs/jobs.js';
import { MigrationScene } from './support/migration-scene.js';

const VARIABLES = { a: 'A', b: 'B', c: { a: 'CA' }, o: { b: 'OB' } };
const target = fc.constantFrom('a', 'b', 'c', 'c.a', 'o.a', 'o.b', 'o.c.a', 'o.c.b');
const path = fc.constantFrom('a', 'b', 'c', 'c.a', 'o', 'o.a', 'o.b', 'o.c.a');
const source = fc.oneof(
  path,
  fc.tuple(path, path).map(([x, y]) => `[${x}, ${y}]`),
  fc.tuple(path, path).map(([x, y]) => `{a: ${x}, b: ${y}}`),
);
const mapping = fc.tuple(target, source);

/** The versions share their mappings, so that most differences are moves, additions and removals. */
const versions = fc
  .array(mapping, { minLength: 3, maxLength: 6 })
  .chain((all) =>
    fc.array(fc.shuffledSubarray(all, { minLength: all.length - 2 }), { minLength: 2, maxLength: 4 }),
  );

function modelOf(mappings: readonly (readonly [string, string])[]) {
  const inputs = [...new Map(mappings)].map(([name, text]) => `in.${name}="=${text}"`);
  return `process p\n start: startEvent\n e: serviceTask type=t ${inputs.join(' ')}\n f: start -> e`;
}

it('gives a job the inputs of a new instance, after any migrations that have kept its old ones', async () => {
  await fc.assert(
    fc.property(versions, ([first, ...later]) => {
      const scene = new MigrationScene();
      scene.deploy(modelOf(first));
      const key = scene.create('p', VARIABLES);
      const migrate = (fields = {}) =>
        scene.migrate(key, 'p', { reportsKeptProperties: true, ...fields }).record.value.keptProperties;
      for (const version of later) {
        scene.deploy(modelOf(version));
        migrate();
      }

      if (migrate().length > 0) migrate({ recreatedJobIds: ['e'] });

      expect(migrate()).toEqual([]);
      scene.create('p', VARIABLES);
      const { state } = scene.cluster.partition(1);
      const [migrated, twin] = scene
        .jobs()
        .map(([, { value }]) => JSON.parse(variablesOfJob(state, value, [])));
      expect(migrated).toEqual(twin);
    }),
    { seed: 118, numRuns: 150 },
  );
});
