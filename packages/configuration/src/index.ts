/** Every setting of the Grevy server, and how files, environment and flags become one checked configuration. */
export { authenticationModeOf, checksTenants, requiresCredentials } from './authentication-mode.js';
export { Configuration, type GivenValue } from './configuration.js';
export { ConfigurationError } from './configuration-error.js';
export { decideRules } from './installation/decide-rules.js';
export { rulesOfGateway } from './installation/gateway-rules.js';
export { automaticBackupsOf, isNoSchedule } from './automatic-backups.js';
export { type Objection, objectionsTo } from './installation/guard.js';
export { ruleWarningsOf } from './installation/rule-warnings.js';
export { listedRules, type RulesPreview, previewRules } from './installation/listed-rules.js';
export { reloadedConfiguration } from './installation/reloaded-configuration.js';
export { withLongestRetentions } from './installation/retention-rules.js';
export { differingRules, disputedRules, type RuleValue, type Rules } from './installation/rule-values.js';
export {
  configurationOf,
  formatRule,
  missingSecrets,
  ruledConfiguration,
} from './installation/ruled-configuration.js';
export { statedRules, withImpliedRules, type Statement, statementOf } from './installation/statement.js';
export { configuredDefaultBackoff, configuredJobPolicies, jobDurationNotices } from './job-policies.js';
export { readConfiguration, type ConfigurationSources } from './read-configuration.js';
export { configurationSchema } from './report/configuration-schema.js';
export { doubtfulPeriods } from './report/doubtful-periods.js';
export { effectiveSettings, type EffectiveSetting } from './report/effective-settings.js';
export { sectionsOf, type Sections } from './sections.js';
export { SETTINGS } from './settings/settings.js';
export type { Environment } from './sources/environment-variables.js';
export type { Flags } from './sources/flags.js';
export { originText } from './sources/given-setting.js';
export { readSettingsFile } from './sources/settings-file.js';
export { checkEmbeddedEnvironment } from './unsupported/embedded-environment.js';
export { parseDurationMs } from './values/duration.js';
export type { Setting } from './values/setting.js';
export { isTree, leavesOf, relaxed, type SettingTree } from './values/setting-tree.js';
