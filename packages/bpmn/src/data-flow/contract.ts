/** The contract: the variables that programs exchange with the processes (docs/reference/contract.md). */
import type { JsonValue } from './literals.js';

export interface Contract {
  /** The path of the contract file. */
  readonly file: string;
  /** The variables that start a process at its none start event, by process ID. */
  readonly processes: ReadonlyMap<string, Payload>;
  readonly jobs: ReadonlyMap<string, JobContract>;
  readonly messages: ReadonlyMap<string, Payload>;
  readonly signals: ReadonlyMap<string, Payload>;
  /** The variables that complete a user task, by element ID. */
  readonly userTasks: ReadonlyMap<string, Payload>;
}

export interface JobContract {
  readonly line: number;
  readonly reads: Payload;
  readonly returns: Payload;
  /** The variables that are sent with each error, by error code. */
  readonly throws: ReadonlyMap<string, Payload>;
}

/**
 * The JSON schema of a set of variables in the contract file. If the file omits the schema, it is `{}`, which declares no
 * variable.
 */
export interface Payload {
  readonly line: number;
  /** Self-contained JSON Schema 2020-12: each `$ref` is `#/$defs/<name>`, and refers to the `$defs` of this object. */
  readonly schema: SchemaObject;
}

export type JsonSchema = boolean | SchemaObject;
export type SchemaType = 'string' | 'number' | 'integer' | 'boolean' | 'null' | 'object' | 'array';

export interface SchemaObject {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, JsonSchema>>;
  readonly type?: SchemaType | readonly SchemaType[];
  readonly enum?: readonly JsonValue[];
  readonly const?: JsonValue;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  readonly allOf?: readonly JsonSchema[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: JsonSchema;
  readonly patternProperties?: Readonly<Record<string, JsonSchema>>;
  readonly items?: JsonSchema;
  readonly prefixItems?: readonly JsonSchema[];
  readonly [keyword: string]: unknown;
}

/** The schema that a `$ref` inside a payload refers to. */
export function referencedSchema({ schema }: Payload, reference: string): JsonSchema {
  return schema.$defs?.[reference.slice('#/$defs/'.length)] ?? true;
}
