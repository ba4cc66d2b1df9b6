// form-js has two English texts that bypass its `translate` service. The bundle sends them through Grevy's (ADR 139).
// It also replaces the comparison by which a select finds its options, for which form-js has no service.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const TEXTS = fileURLToPath(new URL('../../packages/monitor/src/forms/form-texts.ts', import.meta.url));

const REPLACEMENTS = [
  [`emptyListMessage = 'No results'`, `emptyListMessage = translateText('No results')`],
  [`children: "Browse"`, `children: translateText('Browse')`],
  [
    'return options.filter(option => option.label && option.value && option.label.toLowerCase().includes(filter.toLowerCase()));',
    'const isFound = findsLabel(filter); return options.filter(option => option.label && option.value && isFound(option.label));',
  ],
  // Grevy lists the chosen files below the button.
  ['children: getSelectedFilesLabel(', 'children: selectedFiles.length === 0 && getSelectedFilesLabel('],
  ['const isValidFilteredOption =', 'const isFound = findsLabel(filter); const isValidFilteredOption ='],
  [
    'filterMatches = option.label.toLowerCase().includes(filter.toLowerCase())',
    'filterMatches = isFound(option.label)',
  ],
];

export const formJsTexts = {
  name: 'form-js-texts',
  setup(bundler) {
    bundler.onLoad({ filter: /form-js-viewer[\\/]dist[\\/]index\.es\.js$/ }, ({ path }) => {
      let contents = readFileSync(path, 'utf8');
      for (const [hardCoded, translated] of REPLACEMENTS) {
        if (!contents.includes(hardCoded)) throw new Error(`form-js no longer has ${hardCoded}`);
        contents = contents.replace(hardCoded, translated);
      }
      return {
        contents: `import { findsLabel, translate as translateText } from ${JSON.stringify(TEXTS)};\n${contents}`,
      };
    });
  },
};
