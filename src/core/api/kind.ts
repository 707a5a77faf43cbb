import type { Json, JsonObject } from "../base/json.ts"
import type { Result } from "../base/result.ts"
import type { FieldError } from "./field-error.ts"
import type { MergeType } from "./field-management/merge-type.ts"
import type { Instant } from "../base/instant.ts"
import { apiVersionOf } from "./meta.ts"
import type { ApiObject, GroupVersionKind, Status } from "./meta.ts"
import type { ResourceType } from "./resource-type.ts"
import type { Decoded } from "./schema/decode.ts"

/**
 * The complete description of one API kind in one version, used by the API server, kubectl, the editor and `kubectl
 * explain`. A CustomResourceDefinition creates one at run time. Methods that take a `draft` (a mutable copy of an
 * object) modify it in place. Every other object is frozen.
 */
export interface Kind<T extends ApiObject = ApiObject> extends ResourceType {
  readonly listKind: string
  /**
   * The supported API verbs: all eight for most kinds, and fewer for kinds that are not stored, such as TokenReview.
   */
  readonly verbs: readonly Verb[]
  readonly scale?: ScalePaths
  /**
   * The name of the kind's schema ("apps/v1/Deployment", see schema/), which also has its merge strategies. "" for
   * custom resources, which bring their own.
   */
  readonly schema: string
  /** The message catalogue key of a one-sentence description of the kind. */
  readonly what: string
  /** The required format of object names. */
  readonly nameFormat: NameFormat
  /**
   * The top-level fields whose change increments metadata.generation. The entry "annotations" stands for
   * metadata.annotations. Empty if the generic rules do not maintain a generation for the kind.
   */
  readonly generationFrom: readonly string[]
  /** Whether a create request may set the status, as for a Node. Otherwise the status is dropped. */
  readonly keepsStatusOnCreate: boolean
  /** Whether Kubernetes stores a new object without its default status, so that the first update always changes it. */
  readonly isStoredWithoutStatus: boolean
  /** Whether a PUT to a missing name creates the object (Lease, Event, Service, Endpoints…). */
  readonly allowCreateOnUpdate: boolean
  /** Whether a PUT without a resourceVersion overwrites the object. */
  readonly allowUnconditionalUpdate: boolean
  /**
   * Whether a controller, the scheduler, a node or the server acts on its objects. Other kinds are only stored and
   * served.
   */
  readonly simulated: boolean
  /** The warning in every response, if the kind is deprecated. */
  readonly deprecated?: string
  /** The warning for a list, if a real cluster comes with objects of this kind and Orrery does not. */
  readonly missingBuiltIns?: string
  /**
   * Fields that are stored but have no effect, each with the reason. Paths omit list indexes:
   * `spec.containers.lifecycle`.
   */
  readonly notSimulated: Readonly<Record<string, string>>
  /**
   * The path of the Pod spec: "spec" for Pods, "spec.template.spec" for most workloads,
   * "spec.jobTemplate.spec.template.spec" for CronJobs, and "" if there is none.
   */
  readonly podSpec: string
  readonly columns: readonly Column<T>[]
  /**
   * Fields that field selectors may use besides metadata.name and metadata.namespace. Values are compared as strings.
   */
  readonly selectable: Readonly<Record<string, Reader<T>>>
  /**
   * Set if the kind is another view of stored objects. They are stored as the kind `of`, and converted on reads and
   * writes.
   */
  readonly view?: View<T>
  /** Set for kinds that a CustomResourceDefinition defines. */
  readonly defined?: CustomKind
  /** Applies the versioned API's defaults. Runs on every request body and on stored objects. */
  defaults(draft: T): void
  /** Runs on create, after defaulting and the generic rules (strategy.ts), and before validation. */
  prepareForCreate(draft: T, context: RequestContext): void
  prepareForUpdate(draft: T, old: T, context: RequestContext): void
  /** Returns the errors for a 422. Metadata is validated separately. `old` is set for updates. */
  validate(object: T, old: T | undefined, context: RequestContext): FieldError[]
  /** Texts for the response's Warning headers. */
  warnings(object: T, old: T | undefined): string[]
  /**
   * The grace period in seconds for deleting `object`. `requested` is the one in the delete request, if any. Undefined
   * means immediate deletion.
   */
  gracePeriodSeconds(object: T, requested?: number): number | undefined
}

export type Verb = "create" | "delete" | "deletecollection" | "get" | "list" | "patch" | "update" | "watch"

/**
 * The format of object names. A "label" has at most 63 characters and no dots, and a "subdomain" at most 253 and may
 * have dots. A "path" is any valid URL segment (as in RBAC), an "address" is an IP address, and "none" accepts any
 * name.
 */
export type NameFormat = "label" | "subdomain" | "path" | "address" | "none"

/** The fields that the scale subresource reads and writes, as paths without a leading dot. */
export interface ScalePaths {
  readonly replicas: string
  readonly statusReplicas: string
  /** Points to a LabelSelector, a plain map (`ReplicationController`) or a selector string. */
  readonly selector?: string
}

export interface View<T> {
  /**
   * The kind as which the objects are stored. Undefined if they are only another version of the same kind, stored under
   * its own etcd prefix.
   */
  readonly of: GroupVersionKind | undefined
  toStored(object: T): ApiObject
  fromStored(object: ApiObject): T
}

/** The behaviour that a custom kind gets from its CRD, where built-in kinds use the API's schemas. */
export interface CustomKind {
  /** Rejects a body whose kind or apiVersion is missing or wrong. `beginning` is the start of its text. */
  checkTypeMeta(body: JsonObject, beginning: string): Status | undefined
  /** Decodes a body and prunes unknown fields. */
  read(body: JsonObject): Result<Decoded>
  /** The kind's OpenAPI schema, given the properties common to all objects. */
  openApi(commonProperties: JsonObject): JsonObject
  /** How server-side apply merges its objects. */
  mergeType(): MergeType
  /**
   * Requests to create objects of this kind are delayed until this time, because other API servers may not know the
   * kind yet.
   */
  readonly delayCreatesUntil: Instant
  /** Why new objects are rejected, or "" if they are allowed. */
  readonly createForbiddenReason: string
  /** If set, the kind's view leaves an object in its version, and the API server calls this webhook to change that. */
  readonly conversionWebhook?: ConversionWebhook
}

export interface ConversionWebhook {
  readonly clientConfig: WebhookClientConfig
  /** The `apiVersion` in which objects are written to etcd. */
  readonly storageVersion: string
  /** A copy that is pruned and defaulted by the schema of the object's own version. */
  normalize(object: ApiObject): ApiObject
}

export interface WebhookClientConfig {
  readonly url?: string
  readonly service?: {
    readonly namespace: string
    readonly name: string
    readonly path?: string
    readonly port?: number
  }
  readonly caBundle?: string
}

/**
 * Reads a string from an object. It is declared with method syntax, whose parameters TypeScript checks bivariantly, so
 * that a `Kind<Pod>` is assignable to `Kind`.
 */
export type Reader<T> = { read(object: T): string }["read"]

/** The request details available to a kind's rules. `subresource` is "" for the object itself. */
export interface RequestContext {
  readonly subresource: string
  readonly now: Instant
  /** The requesting user. Some objects record their creator. */
  readonly user?: { readonly name: string; readonly uid?: string; readonly groups: readonly string[] }
}

/** One column of the Table that the server returns for `kubectl get`. Priority 1 is shown only with `-o wide`. */
export interface Column<T> {
  readonly name: string
  readonly type: "string" | "integer" | "number" | "boolean" | "date"
  readonly format: string
  readonly priority: 0 | 1
  readonly description: string
  /** Computes the cell. `now` is used for ages. */
  of(object: T, now: Instant): Json
}

/** A column as declared in a kind's file: `name` and `of`, plus whatever differs from a plain string column. */
export type ColumnOptions<T> = Pick<Column<T>, "name" | "of"> & Partial<Column<T>>

type Named = "kind" | "version" | "plural"
export type KindOptions<T extends ApiObject> = Pick<Kind<T>, Named> &
  Partial<Omit<Kind<T>, Named | "columns" | "apiVersion">> & {
    readonly columns?: readonly ColumnOptions<T>[]
  }

export const allVerbs: readonly Verb[] = [
  "create",
  "delete",
  "deletecollection",
  "get",
  "list",
  "patch",
  "update",
  "watch",
]

/**
 * Fills in the defaults that suit most kinds: namespaced, core group, no subresources, all verbs and subdomain names.
 */
export function defineKind<T extends ApiObject>(options: KindOptions<T>): Kind<T> {
  const group = options.group ?? ""
  return {
    listKind: `${options.kind}List`,
    singular: options.kind.toLowerCase(),
    shortNames: [],
    categories: [],
    namespaced: true,
    verbs: allVerbs,
    subresources: [],
    schema: `${apiVersionOf(group, options.version)}/${options.kind}`,
    what: `kind.${options.kind}`,
    nameFormat: "subdomain",
    generationFrom: [],
    keepsStatusOnCreate: false,
    isStoredWithoutStatus: false,
    allowCreateOnUpdate: false,
    allowUnconditionalUpdate: true,
    simulated: true,
    notSimulated: {},
    podSpec: "",
    selectable: {},
    defaults: nothing,
    prepareForCreate: nothing,
    prepareForUpdate: nothing,
    validate: () => [],
    warnings: () => [],
    gracePeriodSeconds: nothing,
    ...options,
    group,
    apiVersion: apiVersionOf(group, options.version),
    columns: completed(options.columns ?? []),
  }
}

const completed = <T>(columns: readonly ColumnOptions<T>[]): readonly Column<T>[] =>
  columns.map((column, i) => ({
    type: "string",
    format: i === 0 ? "name" : "",
    priority: 0,
    description: "",
    ...column,
  }))

function nothing(): undefined {
  return undefined
}
