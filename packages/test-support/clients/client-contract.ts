// Compares what a generated client sends and expects with the OpenAPI description of a server.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Program } from './driver-process.js';

const SCRIPT = fileURLToPath(new URL('./drivers/python-contract.py', import.meta.url));

/** Types are lists of the names in an annotation. Those of them that are models matter. */
type Types = readonly string[];

export interface ClientOperation {
  /** `POST /jobs/{job_key}/completion` */
  readonly route: string;
  readonly query: readonly string[];
  readonly request: Types;
  readonly response: Types;
}

interface Model {
  /** Of an enumeration. */
  readonly values?: readonly string[];
  /** `*` stands for the values of a map. */
  readonly properties?: Readonly<Record<string, { readonly types: Types; readonly isRequired: boolean }>>;
}

export interface ClientContract {
  readonly operations: Readonly<Record<string, ClientOperation>>;
  readonly models: Readonly<Record<string, Model>>;
}

interface Shape {
  readonly $ref?: string;
  readonly type?: string;
  readonly enum?: readonly string[];
  readonly oneOf?: readonly Shape[];
  readonly anyOf?: readonly Shape[];
  readonly items?: Shape;
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Shape | boolean;
}

type Content = { readonly content?: Readonly<Record<string, { readonly schema: Shape }>> };

interface ServedOperation {
  readonly parameters: readonly { readonly name: string }[];
  readonly requestBody?: Content;
  readonly responses: Readonly<Record<string, Content>>;
}

interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, ServedOperation>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Shape>> };
}

/** @param driver of a version of the Python client, whose interpreter has that version installed */
export async function contractOf(driver: Program): Promise<ClientContract> {
  const { stdout } = await promisify(execFile)(driver.command, [SCRIPT], { maxBuffer: 2 ** 26 });
  return JSON.parse(stdout) as ClientContract;
}

const withoutNames = (route: string): string => route.replaceAll(/\{\w+\}/g, '{}');

export class ContractComparison {
  readonly #contract: ClientContract;
  readonly #schemas: OpenApi['components']['schemas'];
  readonly #served = new Map<string, ServedOperation>();

  constructor(contract: ClientContract, { paths, components }: OpenApi) {
    this.#contract = contract;
    this.#schemas = components.schemas;
    for (const [path, methods] of Object.entries(paths)) {
      for (const [method, operation] of Object.entries(methods)) {
        this.#served.set(withoutNames(`${method.toUpperCase()} ${path}`), operation);
      }
    }
  }

  isServed({ route }: ClientOperation): boolean {
    return this.#served.has(withoutNames(route));
  }

  /** The properties without which the client throws, and which a response may lack. */
  missingInResponses(): readonly string[] {
    return this.#ofEachOperation(({ response }, { responses }) => {
      const [, success] = Object.entries(responses).find(([status]) => status !== 'default') ?? [];
      return this.#missing(response, bodyOf(success), '');
    });
  }

  /** The query parameters, properties, operators and names that the client can send, and the server does not take. */
  unknownInRequests(): readonly string[] {
    return this.#ofEachOperation(({ query, request }, { parameters, requestBody }) => [
      ...query.filter((name) => !parameters.some((each) => each.name === name)).map((name) => `?${name}`),
      ...this.#unknown(request, bodyOf(requestBody), ''),
    ]);
  }

  #ofEachOperation(
    compare: (operation: ClientOperation, served: ServedOperation) => readonly string[],
  ): readonly string[] {
    return Object.entries(this.#contract.operations).flatMap(([name, operation]) => {
      const served = this.#served.get(withoutNames(operation.route));
      return served === undefined
        ? []
        : [...new Set(compare(operation, served))].map((each) => `${name} ${each}`);
    });
  }

  #missing(types: Types, shapes: readonly Shape[], path: string): readonly string[] {
    const models = this.#modelsOf(types).flatMap(({ properties }) => properties ?? []);
    if (models.length === 0) return [];
    const sent = this.#alternatives(shapes);
    if (sent.length === 0 && path === '') return ['has no body'];
    // An object without a description, such as the details of a wait state, is left to the calls of the client.
    return sent
      .filter((shape) => !takesAnything(shape))
      .flatMap((shape) => {
        const ofModels = models.map((properties) =>
          Object.entries(properties).flatMap(([name, { types: inner, isRequired }]) => {
            const property = shape.properties?.[name];
            if (isRequired && shape.required?.includes(name) !== true) return [`${path}.${name}`];
            return property === undefined ? [] : this.#missing(inner, [property], `${path}.${name}`);
          }),
        );
        // The client takes the first of its models that can hold the value.
        return ofModels.reduce((fewest, each) => (each.length < fewest.length ? each : fewest));
      });
  }

  #unknown(types: Types, shapes: readonly Shape[], path: string): readonly string[] {
    const taken = this.#alternatives(shapes);
    if (taken.some(takesAnything)) return [];
    return this.#modelsOf(types).flatMap(({ values = [], properties = {} }) => [
      ...values
        .filter((value) => !taken.some((shape) => shape.enum?.includes(value) ?? shape.type === 'string'))
        .map((value) => `${path}=${value}`),
      ...Object.entries(properties).flatMap(([name, { types: inner }]) => {
        const ofName = taken.flatMap((shape) => propertyOf(shape, name) ?? []);
        if (ofName.length > 0) return this.#unknown(inner, ofName, `${path}.${name}`);
        return name === '*' ? [] : [`${path}.${name}`];
      }),
    ]);
  }

  #modelsOf(types: Types): readonly Model[] {
    return types.flatMap((name) => this.#contract.models[name] ?? []);
  }

  /** Without references, unions and lists. */
  #alternatives(shapes: readonly Shape[]): readonly Shape[] {
    return shapes.flatMap((shape) => {
      const referred = this.#schemas[shape.$ref?.split('/').at(-1) ?? ''] ?? shape.items;
      const inner = referred === undefined ? (shape.oneOf ?? shape.anyOf) : [referred];
      if (inner !== undefined) return this.#alternatives(inner);
      return shape.type === 'null' ? [] : [shape];
    });
  }
}

function bodyOf(body: Content | undefined): readonly Shape[] {
  return Object.values(body?.content ?? {}).map(({ schema }) => schema);
}

function takesAnything({ type, additionalProperties }: Shape): boolean {
  return type === undefined || additionalProperties === true;
}

function propertyOf({ properties, additionalProperties }: Shape, name: string): Shape | undefined {
  if (name !== '*') return properties?.[name];
  return typeof additionalProperties === 'object' ? additionalProperties : undefined;
}
