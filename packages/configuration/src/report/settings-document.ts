/** The table of settings as Markdown, for the documentation. */
import { variableOf } from '../sources/environment-variables.js';
import { isTreeSetting, SETTING_ENTRIES, type AnySetting } from '../settings/settings.js';
import { UNIFIED_NAMES } from '../settings/unified-names.js';

/** A setting belongs to the first section whose pattern matches its path. */
const SECTIONS: readonly (readonly [title: string, paths: RegExp])[] = [
  ['Network', /^zeebe\.broker\.network\./],
  ['Backups', /^zeebe\.broker\.data\.backup\./],
  ['Storage', /^(zeebe\.broker\.data|grevy\.data|grevy\.readModel)\./],
  ['Cluster', /^(zeebe\.broker\.cluster|grevy\.(broker|cluster))\./],
  ['NATS', /^grevy\.nats\./],
  ['Exporters', /^(zeebe\.broker|grevy)\.(export|records)/],
  ['Back-pressure', /^zeebe\.broker\.backpressure\./],
  ['Engine', /^zeebe\.broker\.(processing|experimental)\./],
  ['Gateway security', /^zeebe\.broker\.gateway\.(security|multiTenancy|interceptors)/],
  ['Gateway', /^(zeebe\.broker|zeebe\.standalone|grevy)\.gateway/],
  ['REST API and monitor', /^(grevy\.(rest|monitor)|server\.ssl)\./],
  ['Notifications', /^grevy\.notifications\./],
  ['Management and logging', /^/],
];

/** The settings that have an effect, by section; then the others, grouped by the reason. */
export function settingsDocument(): string {
  const applied = SETTING_ENTRIES.filter(([, { effect }]) => effect.kind !== 'none');
  const sections = SECTIONS.flatMap(([title]) => [
    `## ${title}`,
    '',
    '| Setting | Type | Default | Description |',
    '|---|---|---|---|',
    ...applied.filter(([path]) => sectionOf(path) === title).map(([path, setting]) => row(path, setting)),
    '',
  ]);
  const byReason = new Map<string, string[]>();
  for (const [path, { effect }] of SETTING_ENTRIES) {
    if (effect.kind === 'none') byReason.set(effect.reason, [...(byReason.get(effect.reason) ?? []), path]);
  }
  return [
    ...sections,
    '## Settings without effect',
    '',
    'These Zeebe settings are accepted and named once in the log at startup.',
    '',
    '| No effect, because | Settings |',
    '|---|---|',
    ...[...byReason].map(
      ([reason, paths]) => `| ${reason} | ${paths.map((path) => `\`${path}\``).join(', ')} |`,
    ),
    '',
  ].join('\n');
}

function sectionOf(path: string): string | undefined {
  return SECTIONS.find(([, paths]) => paths.test(path))?.[0];
}

function row(path: string, setting: AnySetting): string {
  const isTree = isTreeSetting(setting);
  const standard = isTree || setting.defaultText === '' ? '–' : `\`${setting.defaultText}\``;
  const alias = isTree ? undefined : setting.alias;
  const kindOfAlias = alias?.startsWith('--') === true ? 'Flag' : 'Also';
  const other = alias === undefined ? '' : ` ${kindOfAlias} \`${alias}\`.`;
  const refused =
    setting.effect.kind === 'refused' ? ` Any other value prevents the start: ${setting.effect.reason}.` : '';
  const newer = UNIFIED_NAMES.filter((each) => each.path === path).map((each) => `\`${each.name}\``);
  const unified = newer.length === 0 ? '' : ` Unified name: ${newer.join(' or ')}.`;
  const name = isTree ? `${path}.…` : path;
  return `| \`${name}\`<br>\`${variableOf(path)}${isTree ? '_…' : ''}\` | ${setting.type} | ${standard} | ${setting.documentation}${other}${unified}${refused} |`;
}
