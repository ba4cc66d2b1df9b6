/** Separates the given settings into known and unknown ones, and decides which source's value wins. */
import { Configuration, type GivenValue } from './configuration.js';
import { GivenTree } from './given-tree.js';
import { locate } from './known-paths.js';
import { MASK, SECRET_NAME } from './report/effective-settings.js';
import type { IgnoredSetting } from './report/notices.js';
import { isTreeSetting, SETTING_ENTRIES, SETTINGS, type AnySetting } from './settings/settings.js';
import { OF_STANDALONE_GATEWAY, SHARED_WITH_GATEWAYS } from './settings/unified-names.js';
import { nameOf, originText, type GivenSetting, type Origin } from './sources/given-setting.js';
import { flatName } from './sources/spelling.js';
import { isOn, ValueFailure } from './values/raw-value.js';
import { leavesOf } from './values/setting-tree.js';

const STANDALONE_GATEWAY = SETTINGS['zeebe.standalone.gateway'];

export class CollectedSettings {
  readonly #values = new Map<AnySetting, GivenValue>();
  readonly #trees = new Map<AnySetting, GivenTree>();
  /** The unsupported settings, by flat name, so that a later source overrides an earlier one in any spelling. */
  readonly #unsupported = new Map<string, GivenSetting>();
  /** The known settings whose values have a `${…}` placeholder that cannot be resolved, by normalized name. */
  readonly #unfilled = new Map<string, string>();
  readonly configuration = new Configuration(this.#values, this.#trees);

  /**
   * Collects the given settings. A command-line flag wins over a setting under Camunda's unified name, which wins over an older
   * name from any source. Otherwise, the later value wins.
   * @param profiles the active Spring profiles
   */
  constructor(given: readonly GivenSetting[], profiles: ReadonlySet<string>) {
    const unified = new Set(given.filter(hasUnifiedName));
    if (profiles.has('gateway') && !profiles.has('broker')) {
      this.derive(STANDALONE_GATEWAY, {
        raw: 'true',
        origin: { kind: 'derived', reason: 'profile gateway' },
      });
    }
    for (const setting of given) if (!unified.has(setting)) this.#add(setting);
    const isGateway = isOn(this.#values.get(STANDALONE_GATEWAY)?.raw);
    // Empty values are skipped, because Helm charts write `${VARIABLE:}` for a value that may be missing.
    for (const setting of unified) if (setting.raw !== '') this.#add(setting, isGateway);
    if (isGateway) this.#takeSettingsOfBrokers();
  }

  get unsupported(): readonly GivenSetting[] {
    return [...this.#unsupported.values()];
  }

  /** Sets a value that is derived from other settings, unless the setting already has a value. */
  derive(setting: AnySetting, value: GivenValue | undefined): void {
    if (value !== undefined && !this.#values.has(setting)) this.#values.set(setting, value);
  }

  /** Lets a standalone gateway run with the brokers' file. */
  #takeSettingsOfBrokers(): void {
    const hasOwnContactPoint = this.#values.has(SETTINGS['zeebe.broker.gateway.cluster.contactPoint']);
    for (const path of SHARED_WITH_GATEWAYS) {
      const ofGateway = OF_STANDALONE_GATEWAY[path];
      if (ofGateway === undefined || (hasOwnContactPoint && path.endsWith('ContactPoints'))) continue;
      this.derive(SETTINGS[ofGateway], this.#values.get(SETTINGS[path]));
    }
    // That file may switch off the gateway inside each broker, which would leave this process without a port for clients.
    this.#values.delete(SETTINGS['zeebe.broker.gateway.enable']);
  }

  #add(given: GivenSetting, isGateway = false): void {
    const { path, raw, origin, unfilled } = given;
    const located = locate(path);
    if (located.kind !== 'setting') return void this.#unsupported.set(flatName(path), given);
    const ofGateway = isGateway ? OF_STANDALONE_GATEWAY[located.path] : undefined;
    const setting = ofGateway === undefined ? located.setting : SETTINGS[ofGateway];
    const earlier = this.#values.get(setting);
    if (earlier?.origin.kind === 'flag') return;
    const name = flatName([located.path, ...located.below]);
    if (unfilled === undefined) this.#unfilled.delete(name);
    else this.#unfilled.set(name, `${originText(origin)} ${unfilled}`);
    if (isTreeSetting(setting)) return this.#addLeaf(setting, located.below, raw, origin);
    const older = earlier?.unified === undefined ? earlier : earlier.unified.older;
    const unified = located.isUnifiedName ? { name: nameOf(given), older } : undefined;
    this.#values.set(setting, { raw, origin, unified });
  }

  #addLeaf(setting: AnySetting, below: readonly string[], raw: GivenSetting['raw'], origin: Origin): void {
    const tree = this.#trees.getOrInsertComputed(setting, () => new GivenTree());
    tree.add(below, raw, origin);
  }

  invalidValues(): string[] {
    if (this.#unfilled.size > 0) return [...this.#unfilled.values()];
    return SETTING_ENTRIES.flatMap(([path, setting]) => {
      const given = this.#values.get(setting);
      if (given === undefined || isTreeSetting(setting)) return [];
      try {
        setting.parse(given.raw);
        return [];
      } catch (error) {
        if (!(error instanceof ValueFailure)) throw error;
        const reason = SECRET_NAME.test(path)
          ? error.message.replace(String(given.raw).trim(), MASK)
          : error.message;
        return [`${given.unified?.name ?? `${path} (${originText(given.origin)})`}: ${reason}`];
      }
    });
  }

  /**
   * Returns the settings that were given under both an older name and Camunda's unified name, with different values. The value of
   * the older name is ignored.
   */
  overridden(): readonly IgnoredSetting[] {
    return SETTING_ENTRIES.flatMap(([path, setting]): readonly IgnoredSetting[] => {
      const { raw, unified } = this.#values.get(setting) ?? {};
      if (unified?.older === undefined || String(unified.older.raw) === String(raw)) return [];
      return [{ name: `${path} (${originText(unified.older.origin)})`, reason: `${unified.name} wins` }];
    });
  }

  /** Returns an error for each unsupported setting that the user relies on, and that therefore cannot be ignored. */
  refusals(): readonly string[] {
    const { configuration } = this;
    return SETTING_ENTRIES.flatMap(([path, setting]) => {
      if (isTreeSetting(setting) || setting.effect.kind !== 'refused') return [];
      const given = configuration.given(setting);
      if (given === undefined || sameValue(configuration.value(setting), setting.defaultValue)) return [];
      const standard = setting.defaultText === '' ? 'leave it out' : `leave it at ${setting.defaultText}`;
      return [`${path} (${originText(given.origin)}): ${setting.effect.reason}; ${standard}.`];
    });
  }

  withoutEffect(): readonly IgnoredSetting[] {
    return SETTING_ENTRIES.flatMap(([path, setting]): readonly IgnoredSetting[] => {
      const { effect } = setting;
      if (effect.kind !== 'none') return [];
      const names = this.#values.has(setting) ? [path] : [];
      const leaves = leavesOf(this.#trees.get(setting)?.content ?? {}).map(([name]) => `${path}.${name}`);
      return [...names, ...leaves].map((name) => ({ name, reason: effect.reason }));
    });
  }
}

function sameValue(a: unknown, b: unknown): boolean {
  return a === b || (Array.isArray(a) && Array.isArray(b) && a.join() === b.join());
}

function hasUnifiedName({ path }: GivenSetting): boolean {
  const located = locate(path);
  return located.kind === 'setting' && located.isUnifiedName;
}
