/** The settings in which the Elasticsearch and OpenSearch exporters differ (spec 04 §C). */
export interface SearchProduct {
  /** The product name with which log and error messages begin. */
  readonly name: 'Elasticsearch' | 'Opensearch';
  /** How the names of the metrics begin. */
  readonly metricPrefix: string;
  readonly bulkContentType: string;
}

export const ELASTICSEARCH: SearchProduct = {
  name: 'Elasticsearch',
  metricPrefix: 'zeebe_elasticsearch_exporter',
  bulkContentType: 'application/x-ndjson',
};
