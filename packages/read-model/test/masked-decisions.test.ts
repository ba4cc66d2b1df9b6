// A result that comes from a masked variable is hidden, through any number of decisions.
import { expect, it } from 'vitest';
import { maskedDecisions } from '../src/entities/decision-instances/masking.js';
import { HIDDEN, MaskedNames } from '../src/masking/masked-names.js';

const decision = (id, text) =>
  `<decision id="${id}"><literalExpression><text>${text}</text></literalExpression></decision>`;

it('hides the end of a chain of thousands of decisions, and nothing beside it', async () => {
  const chain = Array.from({ length: 3_000 }, (_, index) => decision(`d${index}`, `d${index + 1} + 1`));
  const file = `<definitions>${chain.join('')}${decision('d3000', 'salary')}${decision('open', '"d0"')}</definitions>`;
  const rows = ['d0', 'open'].map((id) => ({
    decisionDefinitionKey: id,
    decisionDefinitionId: id,
    result: '1',
    evaluationFailure: null,
  }));
  const masking = { names: new MaskedNames(['salary']), unmasked: { decisionFile: async () => file } };

  expect((await maskedDecisions(rows, masking)).map(({ result }) => result)).toEqual([HIDDEN, '1']);
});
