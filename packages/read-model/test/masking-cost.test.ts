// What masking reads for a page: the values of each instance, and their independent texts only where a row repeats a value.
import { expect, it, vi } from 'vitest';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { InstanceMasks } from '../src/masking/instance-masks.js';
import { MaskedNames } from '../src/masking/masked-names.js';
import { Masking } from '../src/masking/masking.js';
import { modelSourcesOf } from '../src/masking/model-sources.js';
import { keyOf } from '../src/queries/result-rows.js';

const NAMES = new MaskedNames(['iban']);
const scenario = new Scenario();
scenario.deploy(`
process claim
  start: startEvent
  review: userTask native=true candidateGroups=FIN-2
  f1: start -> review`);
const [plain, repeating] = ['DE0212', 'FIN-2'].map((iban) => scenario.create('claim', `{"iban":"${iban}"}`));
scenario.catchUp();

it('asks for the independent texts only of the instances whose rows repeat a value', async () => {
  const maskedValues = vi.fn(async (processInstanceKeys, onlyValues) =>
    scenario.ask('variable-values', { processInstanceKeys, onlyValues, namePattern: NAMES.pattern.source }),
  );
  const rows = [plain, repeating].map((key) => ({ key, candidateGroups: ['FIN-2'] }));

  const shown = await new Masking({ maskedValues }, NAMES).ofEach(rows, ({ key }) => key);

  expect(shown).toEqual(rows);
  expect(maskedValues.mock.calls).toEqual([
    [[plain, repeating], true],
    [[repeating], false],
  ]);
});

it('reads no model for a text without a masked value', () => {
  const prepare = vi.fn((sql) => scenario.database.prepare(sql));
  const masks = new InstanceMasks({ prepare }, NAMES);
  const modelReads = () => prepare.mock.calls.filter(([sql]) => sql.includes('FROM resources')).length;
  const shownIn = (key) => masks.valuesOf(keyOf(key)).hideIn('FIN-2');

  expect([shownIn(plain), modelReads()]).toEqual(['FIN-2', 0]);
  expect([shownIn(repeating), modelReads()]).toEqual(['FIN-2', 1]);
});

it('parses a model once for each set of masked names', () => {
  const { content } = scenario.database.prepare('SELECT content FROM resources').get();
  const sources = modelSourcesOf(content, NAMES);

  expect(modelSourcesOf(Uint8Array.from(content), new MaskedNames(['iban']))).toBe(sources);
  expect(modelSourcesOf(content, new MaskedNames(['pin']))).not.toBe(sources);
});
