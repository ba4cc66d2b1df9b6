// An argument that an exporter does not know gets a warning, like any other unknown setting.
import { expect, it } from 'vitest';
import { configureExporter } from '../../src/exporting/load-exporter.js';

async function warningsOf(args: Record<string, unknown>, ...shapes: object[]): Promise<string[]> {
  const warnings: string[] = [];
  const exporter = {
    configure: ({ configuration }: { configuration: { instantiate(shape: object): object } }) =>
      shapes.forEach((shape) => configuration.instantiate(shape)),
  };
  const context = { logger: { warn: (text: string) => warnings.push(text) } };
  await configureExporter({ kind: 'batch', exporter } as never, { id: 'search', args }, context as never);
  return warnings;
}

it('names a misplaced argument and its right place, but no value', async () => {
  const args = { URL: 'http://search', prefix: 'staging', authentication: { pasword: 'secret' } };
  const defaults = { url: '', index: { prefix: 'zeebe-record' }, authentication: { password: '' } };
  expect(await warningsOf(args, defaults)).toEqual([
    'Unknown setting zeebe.broker.exporters.search.args.prefix is ignored. Did you mean args.index.prefix?',
    'Unknown setting zeebe.broker.exporters.search.args.authentication.pasword is ignored.',
  ]);
});

it('knows the arguments of all defaults that an exporter instantiates, and anything below an open one', async () => {
  const args = { url: 'http://search', aws: { enabled: 'true' }, headers: { any: 'thing' } };
  expect(await warningsOf(args, { url: '', headers: undefined }, { aws: { enabled: false } })).toEqual([]);
});

it('says nothing about an exporter that reads its arguments by itself', async () => {
  expect(await warningsOf({ anything: '1' })).toEqual([]);
});

it('knows an argument that is written with dashes', async () => {
  expect(await warningsOf({ 'minimum-age': '9d' }, { minimumAge: '' })).toEqual([]);
});
