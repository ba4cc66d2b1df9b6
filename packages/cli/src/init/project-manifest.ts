/** Builds the `package.json` of a new project by merging the template's manifest with the folder's existing one. */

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

/**
 * Merges the template's manifest with the existing one, and adds the dependency on Grevy.
 * @param grevy the dependency specifier from which npm installs the package `grevy`
 */
export function projectManifest(
  folderName: string,
  template: Manifest,
  existing: Manifest,
  grevy: string,
): Manifest {
  const scripts = without(existing.scripts, (_, script) => PLACEHOLDER.test(script));
  const tools = without(template.devDependencies, (name) => name in (existing.dependencies ?? {}));
  // `npm ci --omit=dev` has to install these packages, so they are moved out of the project's development dependencies.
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

/**
 * Derives a package name from the folder name. npm restricts the characters, and rejects a package that depends on its own name.
 */
function packageNameOf(folderName: string): string {
  const name = folderName
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  return name === '' || name === 'grevy' ? 'grevy-project' : name;
}
