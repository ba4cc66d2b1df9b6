// Reads the metafile of esbuild, for the licences and the SBOM.

/** The folders of the third-party packages that a bundle was made of, from the root of the clone. */
export function bundledPackages({ inputs }) {
  const folders = Object.keys(inputs).flatMap(
    (input) => /^((?:[^:]*\/)?node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(input)?.[1] ?? [],
  );
  return [...new Set(folders)];
}
