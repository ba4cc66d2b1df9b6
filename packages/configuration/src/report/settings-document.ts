/** The table of settings as Markdown, for the documentation. */
import { variableOf } from '../sources/environment-variables.js';
import { isTreeSetting, SETTING_ENTRIES, SETTINGS, type AnySetting } from '../settings/settings.js';
import { type Topic, TOPICS } from '../settings/topics.js';
import { UNIFIED_NAMES } from '../settings/unified-names.js';

const TOPIC_NAMES = Object.keys(TOPICS) as readonly Topic[];
const WITHOUT_EFFECT = 'Settings without effect';

/** The few settings that most installations need, with the task that each one serves. */
const COMMON: readonly (readonly [task: string, path: keyof typeof SETTINGS])[] = [
  ['Choose where data is stored', 'zeebe.broker.data.directory'],
  ['Serve the REST API and the web pages to other machines', 'grevy.rest.host'],
  ['Change the REST port', 'grevy.rest.port'],
  ['Change the gRPC port', 'zeebe.broker.gateway.network.port'],
  ['Require passwords or tokens', 'camunda.security.authentication.method'],
  ['Create the first users', 'camunda.security.initialization'],
  ['Use TLS on the REST port', 'server.ssl.certificate'],
  ['Use TLS on the gRPC port', 'zeebe.broker.gateway.security.enabled'],
  ['Change how long the history is kept', 'grevy.readModel.retention'],
  ['Take backups', 'zeebe.broker.data.backup.store'],
  ['Use more cores', 'zeebe.broker.cluster.partitionsCount'],
  ['Run several brokers', 'zeebe.broker.cluster.clusterSize'],
  ['Change the log level', 'zeebe.log.level'],
];

/** The common settings, then all that have an effect by topic, then the others by the reason why they have none. */
export function settingsDocument(): string {
  return [...commonSection(), ...topicSections(), ...sectionWithoutEffect()].join('\n');
}

function commonSection(): readonly string[] {
  return [
    '## Common settings',
    '',
    '| To | Set | Described under |',
    '|---|---|---|',
    ...COMMON.map(([task, path]) => `| ${task} | \`${path}\` | ${linkTo(SETTINGS[path].topic)} |`),
    '',
    `All topics: ${TOPIC_NAMES.map(linkTo).join(' · ')}.`,
    '',
  ];
}

function linkTo(topic: Topic | undefined): string {
  const title = topic === undefined ? WITHOUT_EFFECT : TOPICS[topic].title;
  const anchor = title.toLowerCase().replaceAll(/[`,]/g, '').replaceAll(' ', '-');
  return `[${title}](#${anchor})`;
}

function topicSections(): readonly string[] {
  return TOPIC_NAMES.flatMap((topic) => [
    `## ${TOPICS[topic].title}`,
    '',
    TOPICS[topic].introduction,
    '',
    '| Setting | Type | Default | Description |',
    '|---|---|---|---|',
    ...SETTING_ENTRIES.filter(([, setting]) => setting.topic === topic).map(([path, setting]) =>
      row(path, setting),
    ),
    '',
  ]);
}

function sectionWithoutEffect(): readonly string[] {
  const byReason = new Map<string, string[]>();
  for (const [path, { effect }] of SETTING_ENTRIES) {
    if (effect.kind === 'none') byReason.set(effect.reason, [...(byReason.get(effect.reason) ?? []), path]);
  }
  return [
    `## ${WITHOUT_EFFECT}`,
    '',
    'These Zeebe settings are accepted and named once in the log at startup.',
    '',
    '| No effect, because | Settings |',
    '|---|---|',
    ...[...byReason].map(
      ([reason, paths]) => `| ${reason} | ${paths.map((path) => `\`${path}\``).join(', ')} |`,
    ),
    '',
  ];
}

function row(path: string, setting: AnySetting): string {
  const isTree = isTreeSetting(setting);
  const standard = isTree || setting.defaultText === '' ? '–' : `\`${setting.defaultText}\``;
  const alias = isTree ? undefined : setting.alias;
  const kindOfAlias = alias?.startsWith('--') === true ? 'Flag' : 'Also';
  const other = alias === undefined ? '' : ` ${kindOfAlias} \`${alias}\`.`;
  const refused =
    setting.effect.kind === 'refused'
      ? ` Any ${isTree ? '' : 'other '}value prevents the start: ${setting.effect.reason}.`
      : '';
  const newer = UNIFIED_NAMES.filter((each) => each.path === path).map((each) => `\`${each.name}\``);
  const unified = newer.length === 0 ? '' : ` Unified name: ${newer.join(' or ')}.`;
  const name = isTree ? `${path}.…` : path;
  return `| \`${name}\`<br>\`${variableOf(path)}${isTree ? '_…' : ''}\` | ${setting.type} | ${standard} | ${setting.documentation}${other}${unified}${refused} |`;
}
