/** The same actions as commands of `grevy`, to be pasted into a shell. */
import { type ExportContent, exportFileName, type ExportFormat } from '@grevy/api/history-exports';
import { lineOf, type Term } from '@grevy/api/search';
import { shellWord } from '@grevy/api/shell-word';

export function commandLine(...words: readonly string[]): string {
  return ['grevy', ...words.map(shellWord)].join(' ');
}

/** The commands of `zbctl` take their tenant from the environment. */
export function commandInTenant(tenantId: string | undefined, ...words: readonly string[]): string {
  const variable = tenantId === undefined ? '' : `ZEEBE_DEFAULT_TENANT_ID=${shellWord(tenantId)} `;
  return variable + commandLine(...words);
}

/** Terms of the search line as words of a command; `state:any` is what a command means without a state. */
export function searchCommand(verb: string, terms: readonly Term[]): string {
  return commandLine(verb, ...wordsOf(terms));
}

export function wordsOf(terms: readonly Term[]): readonly string[] {
  return terms.filter(({ name, value }) => name !== 'state' || value !== 'any').map((term) => lineOf([term]));
}

export function exportCommand(
  content: ExportContent,
  terms: readonly Term[],
  variableNames: readonly string[],
  format: ExportFormat,
): string {
  return commandLine(
    ...['history', 'export', content, ...wordsOf(terms)],
    ...(variableNames.length === 0 ? [] : ['--variables', variableNames.join(',')]),
    ...(format === 'raw-csv' ? ['--format', format] : []),
    ...['--output', exportFileName(content, format)],
  );
}

/** Which term of incidents says the same as one of instances. Those with an incident are active, so `state` says nothing. */
const INCIDENT_TERMS: Readonly<Record<string, string>> = {
  process: 'process',
  tenant: 'tenant',
  blocked: 'element',
  error: 'error',
  cause: 'cause',
  key: 'instance',
};

/** @param processDefinitionKey of the version that the terms name */
export function resolveCommand(terms: readonly Term[], processDefinitionKey?: string): string {
  const said = terms.flatMap(({ name, value }): readonly Term[] => {
    if (name === 'state') return [];
    if (name === 'version' && processDefinitionKey !== undefined)
      return [{ name: 'definition', value: processDefinitionKey }];
    return [{ name: INCIDENT_TERMS[name] ?? '', value }];
  });
  if (said.every(({ name }) => name !== '')) return searchCommand('resolve', said);
  // Incidents know nothing of variables or dates of their instance.
  const instances = searchCommand('instances', [
    ...terms.filter(({ name }) => name !== 'state'),
    { name: 'state', value: 'incident' },
  ]);
  return `${instances} --limit 10000 --json |\n  jq -r '.items[].processInstanceKey' | xargs -n 1 grevy resolve`;
}

/** A call as the documentation of the API writes it. */
export function callText(method: string, path: string, body?: string): string {
  return `${method} /v2${path}${body === undefined ? '' : `\n${body}`}`;
}
