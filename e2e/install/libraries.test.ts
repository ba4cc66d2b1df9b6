// The packages @grevy/*, installed from their archives: each alone, and all together with `grevy`.
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { applicationWith, type Application } from '@grevy/test-support/install/application';
import { packed, PACKAGES } from '@grevy/test-support/install/archives';
import {
  compile,
  FROM_GREVY,
  MODELS,
  typedProgram,
  useTogether,
  WORKING_TOGETHER,
  type Imports,
} from './library-checks.js';

const SEPARATE: Imports = {
  client: '@grevy/client',
  testing: '@grevy/testing',
  feel: '@grevy/feel',
  dmn: '@grevy/dmn',
  exporter: '@grevy/exporter-api',
};

it.each([
  { name: 'client', use: 'new library.GrevyClient().close().then(() => true)' },
  { name: 'feel', use: "library.compile('1 + 2').ok" },
  { name: 'dmn', use: "library.readDmn(require('node:fs').readFileSync('double.dmn')).ok" },
  { name: 'exporter-api', use: 'new library.RecordRefusedError() instanceof Error' },
  {
    name: 'testing',
    use: "library.TestEngine.start().then((engine) => engine.deploy('order.bpmn')).then(() => true)",
  },
] as const)('the package $name works alone', { timeout: 300_000 }, async ({ name, use }) => {
  const application = await applicationWith(await packed(name), {
    ...MODELS,
    'use.cjs': `
      const use = async (library) => console.log(await (${use}));
      use(require('@grevy/${name}')).then(() => import('@grevy/${name}')).then(use);`,
  });
  onTestFinished(() => application.remove());

  expect(await application.run(undefined, 'node', 'use.cjs')).toBe('true\ntrue\n');
  expect(await compile(application, `export * from '@grevy/${name}';`, 'node16')).toBe('');
});

describe('all packages in one application', () => {
  let application: Application;
  beforeAll(async () => {
    application = await applicationWith(await packed(...PACKAGES));
  }, 600_000);
  afterAll(() => application.remove());

  it.each([
    { mix: 'the separate packages', imports: SEPARATE },
    {
      mix: '@grevy/testing and @grevy/dmn with grevy',
      imports: { ...FROM_GREVY, testing: SEPARATE.testing, dmn: SEPARATE.dmn },
    },
    {
      mix: '@grevy/client and @grevy/feel with grevy',
      imports: { ...FROM_GREVY, client: SEPARATE.client, feel: SEPARATE.feel },
    },
  ])('share classes and types: $mix', async ({ imports }) => {
    expect(await useTogether(application, imports)).toEqual(WORKING_TOGETHER);
    expect(await compile(application, typedProgram(imports), 'node16')).toBe('');
  });
});
