/** The `package.json` of a new project: that of the template, beneath what the folder has already. */

type Entries = Readonly<Record<string, string>>;

export interface Manifest {
  readonly name?: string;
  readonly type?: string;
  readonly scripts?: Entries;
  readonly dependencies?: Entries;
  readonly devDependencies?: Entries;
}

/** The test script that `npm init` writes. */
const PLACEHOLDER = /no test specified/;

/** @param grevy where npm gets the package `grevy` from */
export function projectManifest(
  folderName: string,
  template: Manifest,
  existing: Manifest,
  grevy: string,
): Manifest {
  const scripts = without(existing.scripts, (_, script) => PLACEHOLDER.test(script));
  const tools = without(template.devDependencies, (name) => name in (existing.dependencies ?? {}));
  // `npm ci --omit=dev` has to install these, so they leave the project's development dependencies.
  const needed = { ...template.dependencies, grevy };
  const moved = without(existing.devDependencies, (name) => !(name in needed));
  return {
    name: packageNameOf(folderName),
    ...template,
    ...existing,
    type: 'module',
    scripts: { ...template.scripts, ...scripts },
    dependencies: { ...needed, ...moved, ...existing.dependencies, grevy },
    devDependencies: { ...tools, ...without(existing.devDependencies, (name) => name in needed) },
  };
}

function without(entries: Entries | undefined, isLeftOut: (name: string, value: string) => boolean): Entries {
  return Object.fromEntries(Object.entries(entries ?? {}).filter(([name, value]) => !isLeftOut(name, value)));
}

/** npm allows only some characters in a name, and no package that depends on its own name. */
function packageNameOf(folderName: string): string {
  const name = folderName
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  return name === '' || name === 'grevy' ? 'grevy-project' : name;
}
