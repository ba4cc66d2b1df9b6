// What every bundle of this workspace has in common: its own packages go in, all others stay dependencies.

/**
 * @param dependencies of the package that is bundled, as its package.json has them. A package from outside that is
 * imported and not named there would be missing after an installation, so it fails the build.
 * @param inlined packages from outside that go into the bundle, too, with what they need
 */
export function onlyWorkspace(dependencies, inlined = []) {
  return {
    name: 'only-workspace',
    setup(build) {
      build.onResolve({ filter: /^[^./]/ }, ({ path, kind, importer }) => {
        if (kind === 'entry-point' || path.startsWith('@grevy/') || path.startsWith('node:'))
          return undefined;
        const name = path.split('/', path.startsWith('@') ? 2 : 1).join('/');
        if (inlined.includes(name)) return undefined;
        if (importer.includes('/node_modules/')) return undefined;
        if (Object.hasOwn(dependencies, name)) return { path, external: true };
        return {
          errors: [
            {
              text: `${name} is imported, but is no dependency in package.json of the package that is bundled (for the server also in the root's)`,
            },
          ],
        };
      });
    },
  };
}

/** Installed, they would take more than 20 MB. In the bundles, the first job of an AI agent loads them (ADR 231). */
export const AI_SDK = ['amazon-bedrock', 'anthropic', 'google', 'openai', 'openai-compatible'].map(
  (name) => `@ai-sdk/${name}`,
);
