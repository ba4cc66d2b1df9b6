/** The rows of process definitions and their elements. `storage/schema.ts` explains the columns that many tables have. */

export interface ProcessDefinitionTables {
  readonly processes: ProcessRow;
  readonly definitions: DefinitionRow;
  readonly elements: ElementRow;
  readonly inboundElements: InboundElementRow;
  readonly drainingDefinitions: DrainingDefinitionRow;
}

/** A process id within a tenant. All versions of the process share this row. */
export interface ProcessRow {
  readonly id: number;
  readonly processId: string;
  readonly tenantId: string;
}

export interface DefinitionRow {
  readonly key: number;
  readonly process: number;
  readonly version: number;
  readonly name: string | null;
  readonly versionTag: string | null;
  readonly resourceName: string;
  /** The id of a linked form, or the form key of an embedded one. */
  readonly startFormId: string | null;
  readonly isDeleted: number;
}

export interface ElementRow {
  readonly id: number;
  readonly definition: number;
  readonly elementId: string;
  readonly name: string | null;
  /** The name of the element type in BPMN, such as `parallelGateway`. */
  readonly type: string | null;
  /** Only sequence flows have a source and a target. */
  readonly source: string | null;
  readonly target: string | null;
}

/** An element that represents a tool or an inbound connector. */
export interface InboundElementRow {
  readonly definition: number;
  readonly elementId: string;
  readonly connectorType: string | null;
  readonly toolName: string | null;
  /** The properties of the tool, as the text of a JSON object. */
  readonly toolProperties: string;
}

/**
 * A deleted definition that still has running instances on a partition. Its row in `definitions` is already marked as deleted.
 */
export interface DrainingDefinitionRow {
  readonly definition: number;
  /**
   * The partition on which the definition still has running instances. It may differ from the partition that projected the event.
   */
  readonly partition: number;
}
