// Every package names what it imports, and nothing else: whoever installs it gets no more than it needs.
import { expect, it } from 'vitest';
import { filesBelow, readText } from '@grevy/test-support/repository/repository';

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, unknown>>;
  readonly typesVersions?: object;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  /** npm takes them for peers, too. */
  readonly peerDependenciesMeta?: Readonly<Record<string, object>>;
}

interface Package {
  readonly manifest: Manifest;
  readonly source: string;
}

const PACKAGES = new Map(
  // Those of the tests are no packages, nor are the templates, which users copy.
  filesBelow('packages', /^package\.json$/)
    .filter((path) => !/\/(test|test-support|template)\//.test(path))
    .map((path): readonly [string, Package] => {
      const manifest = JSON.parse(readText(path)) as Manifest;
      const sources = filesBelow(path.replace('package.json', 'src'), /\.tsx?$/);
      return [manifest.name, { manifest, source: sources.map((file) => readText(file)).join('\n') }];
    }),
);

/** The sources that a package consists of: packages among its devDependencies are bundled into it. */
function sourcesOf({ manifest, source }: Package, seen = new Set<string>()): readonly string[] {
  const bundled = Object.keys({
    ...manifest.devDependencies,
    ...(seen.size > 0 ? manifest.dependencies : {}),
  });
  seen.add(manifest.name);
  return [
    source,
    ...bundled.flatMap((name) => {
      const other = seen.has(name) ? undefined : PACKAGES.get(name);
      return other === undefined ? [] : sourcesOf(other, seen);
    }),
  ];
}

it('has no dependency that nothing imports', () => {
  const unused = [...PACKAGES].flatMap(([name, each]) => {
    const sources = sourcesOf(each);
    return Object.keys(each.manifest.dependencies ?? {})
      .filter((dependency) => !sources.some((source) => new RegExp(`'${dependency}['/]`).test(source)))
      .map((dependency) => `${name}: ${dependency}`);
  });

  expect(PACKAGES.size).toBeGreaterThan(25);
  expect(unused).toEqual([]);
});

it('has no import that its package does not name', () => {
  const unnamed = [...PACKAGES].flatMap(([name, { manifest, source }]) => {
    const { dependencies, devDependencies, peerDependenciesMeta } = manifest;
    const named = new Set([
      name,
      ...Object.keys({ ...dependencies, ...devDependencies, ...peerDependenciesMeta }),
    ]);
    const imported = [
      ...source.matchAll(/^(?:import|export|\}).* from '((?:@[^/']+\/)?[^./'][^/']*)[^']*';$/gm),
    ]
      .map(([, module = '']) => module)
      .filter((module) => !module.startsWith('node:') && !named.has(module));
    return [...new Set(imported)].map((module) => `${name}: ${module}`);
  });

  expect(unnamed).toEqual([]);
});

it('installs the same from a clone as from the registry', () => {
  const clone = JSON.parse(readText('package.json')) as Manifest;

  expect(clone.dependencies).toEqual(PACKAGES.get('grevy')?.manifest.dependencies);
});

it('has the same import paths when installed from a clone', () => {
  const clone = JSON.parse(readText('package.json').replaceAll('./packages/grevy/', './')) as Manifest;
  const { exports, typesVersions } = PACKAGES.get('grevy')?.manifest ?? {};

  expect(clone.exports).toEqual({ ...exports, './packages/*': './packages/*' });
  expect(clone.typesVersions).toEqual(typesVersions);
});
