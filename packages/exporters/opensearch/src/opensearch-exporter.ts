/** The exporter to OpenSearch. The code that it shares with the Elasticsearch exporter is in that package. */
import type { BatchExporterContext } from '@grevy/exporter-api';
import {
  type RetentionPolicy,
  SearchExporter,
  type SearchProduct,
  type SignRequest,
} from '@grevy/exporter-elasticsearch';
import { awsSignature } from './aws-signature.js';
import { IsmPolicy } from './ism-policy.js';

/** The settings in which OpenSearch differs from Elasticsearch (spec 04 §C). */
const OPENSEARCH: SearchProduct = {
  name: 'Opensearch',
  metricPrefix: 'zeebe_opensearch_exporter',
  bulkContentType: 'application/json',
};

export class OpensearchExporter extends SearchExporter {
  constructor() {
    super(OPENSEARCH);
  }

  protected override retentionPolicy({ configuration }: BatchExporterContext): RetentionPolicy {
    const { retention } = configuration.instantiate({
      retention: { policyDescription: 'Zeebe record retention policy' },
    });
    return new IsmPolicy(retention.policyDescription);
  }

  protected override signer({ configuration, logger }: BatchExporterContext): SignRequest | undefined {
    const sign = awsSignature(configuration, process.env);
    const { authentication } = configuration.instantiate({
      authentication: { username: '', apiKey: '', apiKeyFile: '' },
    });
    if (sign !== undefined && Object.values(authentication).some((value) => value !== '')) {
      logger.warn('Opensearch authentication is ignored, because aws.enabled signs the requests instead');
    }
    return sign;
  }
}
