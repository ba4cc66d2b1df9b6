/** The document stores, from the variables that Camunda has for them (spec 20 §12). */
import {
  type Configuration,
  ConfigurationError,
  isTree,
  leavesOf,
  relaxed,
  SETTINGS,
} from '@grevy/configuration';
import {
  BUILT_IN_STORES,
  type DocumentSettings,
  type DocumentStoreSettings,
} from '../documents/document-settings.js';
import { DOCUMENT_S3_TIMEOUT_MS } from '../limits.js';

const PACKAGE = 'io.camunda.document.store';
const IN_MEMORY = `${PACKAGE}.inmemory.InMemoryDocumentStoreProvider`;
const LOCAL_STORAGE = `${PACKAGE}.localstorage.LocalStorageDocumentStoreProvider`;
const AWS = `${PACKAGE}.aws.AwsDocumentStoreProvider`;
const DAY_MS = 86_400_000;

/** The settings of one store. */
class GivenStore {
  constructor(
    readonly id: string,
    private readonly values: ReadonlyMap<string, string>,
  ) {}

  /**
   * Returns the value of one of the store's settings.
   * @param name the suffix of the store's environment variable, such as `BUCKET_PATH`
   */
  value(name: string): string | undefined {
    return this.values.get(relaxed(name));
  }

  variable(name: string): string {
    return `DOCUMENT_STORE_${this.id.toUpperCase()}_${name}`;
  }

  fail(name: string, problem: string): never {
    throw new ConfigurationError([`${this.variable(name)} ${problem}`]);
  }
}

/**
 * Reads the document stores from the configuration.
 * @throws ConfigurationError for a store that is not supported, or that lacks a required setting
 */
export function documentOptions(configuration: Configuration): DocumentSettings {
  const given = givenStores(configuration);
  const stores = {
    ...BUILT_IN_STORES,
    ...Object.fromEntries(given.map((store) => [store.id, storeSettings(store, configuration)])),
  };
  const defaultStoreId =
    configuration.value(SETTINGS['document.defaultStoreId'])?.toLowerCase() ??
    (given.length > 1 ? '' : (given[0]?.id ?? 'local'));
  if (!Object.hasOwn(stores, defaultStoreId)) {
    throw new ConfigurationError([
      `DOCUMENT_DEFAULT_STORE_ID must name one of the document stores ${Object.keys(stores).join(', ')}. ` +
        'DOCUMENT_STORE_<ID>_CLASS adds a store.',
    ]);
  }
  return {
    stores,
    defaultStoreId,
    maxFileBytes: configuration.value(SETTINGS['spring.servlet.multipart.maxFileSize']),
    maxRequestBytes: configuration.value(SETTINGS['spring.servlet.multipart.maxRequestSize']),
    deletesWithHistory: configuration.value(SETTINGS['grevy.documents.deleteWithHistory']),
    quotas: {
      taskListUser: configuration.value(SETTINGS['grevy.documents.quota.taskListUser']),
      otherCaller: configuration.value(SETTINGS['grevy.documents.quota.otherCaller']),
    },
  };
}

/**
 * Returns a reminder for each store in a directory, because the server cannot check that the other machines see the same
 * directory.
 */
export function sharedDirectoryNotices({ stores }: DocumentSettings): readonly string[] {
  return Object.entries(stores)
    .filter(([, { kind }]) => kind === 'directory')
    .map(
      ([id]) =>
        `All brokers and gateways must share the directory of document store '${id}', or they will not find each ` +
        `other's documents. Without DOCUMENT_STORE_${id.toUpperCase()}_PATH, the cluster replicates them itself.`,
    );
}

function givenStores(configuration: Configuration): readonly GivenStore[] {
  return Object.entries(configuration.tree(SETTINGS['document.store'])).map(([id, settings]) => {
    const leaves = isTree(settings) ? leavesOf(settings) : [];
    const values = new Map(leaves.map(([name, raw]) => [relaxed(name), String(raw).trim()]));
    return new GivenStore(id.toLowerCase(), values);
  });
}

function storeSettings(store: GivenStore, configuration: Configuration): DocumentStoreSettings {
  const directory = store.value('PATH');
  switch (store.value('CLASS')) {
    case IN_MEMORY:
      return { kind: 'built-in' };
    case LOCAL_STORAGE:
      return directory === undefined ? { kind: 'built-in' } : { kind: 'directory', directory };
    case AWS:
      return s3Store(store, configuration);
    case undefined:
      return store.fail('CLASS', `is missing. Set it to ${LOCAL_STORAGE} or ${AWS}.`);
    default:
      return store.fail('CLASS', `names a store that is not supported. Use ${LOCAL_STORAGE} or ${AWS}.`);
  }
}

function s3Store(store: GivenStore, configuration: Configuration): DocumentStoreSettings {
  const accessKey = configuration.value(SETTINGS['document.aws.accessKeyId']);
  const secretKey = configuration.value(SETTINGS['document.aws.secretAccessKey']);
  if ((accessKey === undefined) !== (secretKey === undefined)) {
    store.fail(
      'CLASS',
      'names S3, which needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or neither to use a role.',
    );
  }
  const endpoint = store.value('ENDPOINT');
  if (endpoint !== undefined && !(/^https?:\/\//.test(endpoint) && URL.canParse(endpoint))) {
    store.fail('ENDPOINT', 'must be a URL that begins with http:// or https://.');
  }
  const days = store.value('BUCKET_TTL');
  if (days !== undefined && !/^\d{1,5}$/.test(days)) store.fail('BUCKET_TTL', 'must be a number of days.');
  // A custom endpoint defaults to path style, because most S3-compatible servers have no host name for each bucket.
  const pathStyle = store.value('FORCE_PATH_STYLE')?.toLowerCase() ?? String(endpoint !== undefined);
  if (pathStyle !== 'true' && pathStyle !== 'false') store.fail('FORCE_PATH_STYLE', 'must be true or false.');
  return {
    kind: 's3',
    defaultLifetimeMs: Number(days) > 0 ? Number(days) * DAY_MS : undefined,
    s3: {
      bucketName: store.value('BUCKET') ?? store.fail('BUCKET', 'is missing.'),
      basePath: store.value('BUCKET_PATH')?.replace(/^\/+/, ''),
      endpoint,
      hasPathStyle: pathStyle === 'true',
      region: configuration.value(SETTINGS['document.aws.region']),
      accessKey,
      secretKey,
      sessionToken: configuration.value(SETTINGS['document.aws.sessionToken']),
      timeoutMs: DOCUMENT_S3_TIMEOUT_MS,
    },
  };
}
