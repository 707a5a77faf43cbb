import { isDeepStrictEqual } from "node:util"
import { describe, expect, test } from "vitest"
import type { Json } from "../base/json.ts"
import { expectKnownFailures, readKnownFailures } from "../../dev/testing/known-failures.ts"
import { readTable } from "../../dev/testing/tables.ts"
import { instant } from "../base/instant.ts"
import type { Kind, RequestContext } from "./kind.ts"
import { builtinRegistry } from "./kinds/index.ts"
import { initializeFamilies } from "./kinds/core/service/ip-families.ts"
import type { Service, ServiceSpec } from "./kinds/core/service/service.ts"
import type { ApiObject, Status, StatusCause } from "./meta.ts"
import { requestInfo } from "./path.ts"
import { decodeObject } from "./schema/decode.ts"
import { failure, invalid, isFailure } from "./status.ts"
import { prepareForCreate, prepareForUpdate, validateObject } from "./strategy.ts"

interface Request {
  method: string
  path: string
  body: Json
}
interface RestCase {
  id: string
  kind: string
  verb: string
  request: Request
  setup?: Request[]
  response: { code: number; body: Record<string, unknown> }
  causesUnordered?: boolean
}

/** Processes a body as the API server does, with simplified admission and allocation and no storage. */
function respond(request: Request, setup: readonly Request[] = []): ApiObject | Status {
  let stored: ApiObject | undefined
  for (const step of setup) {
    const made = handle(step, stored)
    if (!isFailure(made)) stored = made
  }
  return handle(request, stored)
}

function handle({ method, path, body }: Request, old: ApiObject | undefined): ApiObject | Status {
  const info = requestInfo(method, path)
  const kind = builtinRegistry.byResource(info.apiGroup, info.apiVersion, info.resource)
  if (!kind) throw new Error(`no kind for ${path}`)
  const decoded = decodeObject(kind.schema, body)
  if (!decoded.ok) return failure(400, "BadRequest", decoded.error)
  const draft = decoded.value.value
  kind.defaults(draft)
  const context = {
    subresource: info.subresource,
    now: instant(0),
    user: { name: "admin", uid: "admin", groups: ["system:masters", "system:authenticated"] },
  }
  draft.metadata.name ??= ""
  if (kind.namespaced) draft.metadata.namespace ??= info.namespace
  return method === "POST" ? create(kind, draft, context) : update(kind, draft, old ?? draft, context)
}

function create(kind: Kind, draft: ApiObject, context: RequestContext): ApiObject | Status {
  draft.metadata.uid = assigned.uid
  prepareForCreate(kind, draft, context)
  const unallocated = allocate(draft)
  if (unallocated) return unallocated
  admit(draft, true)
  if (!draft.metadata.name && draft.metadata.generateName) draft.metadata.name = `${draft.metadata.generateName}xxxxx`
  const errors = validateObject(kind, draft, undefined, context)
  return errors.length ? invalid(kind, draft.metadata.name, errors) : stored(draft)
}

const assigned = { address: "10.96.0.77", port: 30_077, uid: "0a1b2c3d-0000-4000-8000-000000000077" }

// A stub for the API server's allocation of Service IPs and ports. Fixed values are enough, because the recorded
// responses mask them.
function allocate(draft: ApiObject, old?: ApiObject): Status | undefined {
  if (draft.kind !== "Service") return undefined
  const { spec } = draft as unknown as {
    spec: Record<string, unknown> & { ports?: { nodePort?: number }[]; clusterIPs?: string[] }
  }
  const errors = initializeFamilies(spec as unknown as ServiceSpec, (old as Service | undefined)?.spec)
  if (errors.length > 0) return invalid({ group: "", kind: "Service" }, draft.metadata.name, errors)
  if (spec["type"] === "ExternalName") return undefined
  if (!spec.clusterIPs) {
    spec["clusterIP"] = assigned.address
    spec.clusterIPs = [assigned.address]
  }
  if (spec["type"] === "LoadBalancer" && spec["externalTrafficPolicy"] === "Local")
    spec["healthCheckNodePort"] ??= assigned.port
  return undefined
}

// A stub for the default admission plugins, covering only the effects that the recorded responses show.
function admit(draft: ApiObject, isNew: boolean): void {
  if (draft.kind === "Node" && isNew) {
    const node = draft as unknown as { spec: { taints?: object[] } }
    node.spec.taints = [...(node.spec.taints ?? []), { key: "node.kubernetes.io/not-ready", effect: "NoSchedule" }]
  }
  const protection =
    isNew &&
    { PersistentVolume: "kubernetes.io/pv-protection", PersistentVolumeClaim: "kubernetes.io/pvc-protection" }[
      draft.kind
    ]
  if (protection && !draft.metadata.finalizers?.includes(protection))
    draft.metadata.finalizers = [...(draft.metadata.finalizers ?? []), protection]
  if (draft.kind !== "Pod") return
  const { spec } = draft as unknown as {
    spec: {
      serviceAccountName?: string
      serviceAccount?: string
      tolerations?: Toleration[]
      priority?: number
      priorityClassName?: string
      preemptionPolicy?: string
    }
  }
  const isMirror = draft.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined
  if (isNew && !isMirror) spec.serviceAccount = spec.serviceAccountName ??= "default"
  spec.priority ??= spec.priorityClassName ? 1000 : 0
  spec.preemptionPolicy ??= "PreemptLowerPriority"
  for (const key of ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"]) {
    const covered = spec.tolerations?.some(
      (it) => (!it.key || it.key === key) && (!it.effect || it.effect === "NoExecute"),
    )
    if (!covered)
      spec.tolerations = [
        ...(spec.tolerations ?? []),
        { key, operator: "Exists", effect: "NoExecute", tolerationSeconds: 300 },
      ]
  }
}
interface Toleration {
  key?: string
  operator?: string
  effect?: string
  tolerationSeconds?: number
}

const stored = (draft: ApiObject): ApiObject => ({
  ...draft,
  metadata: { ...draft.metadata, resourceVersion: "1", uid: "u", creationTimestamp: "2026-01-01T12:00:00Z" },
})

function update(kind: Kind, draft: ApiObject, old: ApiObject, context: RequestContext): ApiObject | Status {
  const { uid, resourceVersion, creationTimestamp, deletionTimestamp } = old.metadata
  Object.assign(
    draft.metadata,
    { uid, resourceVersion: resourceVersion ?? "1", creationTimestamp },
    deletionTimestamp ? { deletionTimestamp } : {},
  )
  prepareForUpdate(kind, draft, old, context)
  const unallocated = context.subresource === "" ? allocate(draft, old) : undefined
  if (unallocated) return unallocated
  if (context.subresource === "") admit(draft, false)
  const errors = validateObject(kind, draft, old, context)
  return errors.length ? invalid(kind, draft.metadata.name, errors) : draft
}

const masked = ["uid", "creationTimestamp", "resourceVersion", "managedFields", "selfLink"]

/** Normalizes a response for comparison: removes server-assigned and null values, and sorts unordered causes. */
function normal(value: unknown, unordered: boolean): unknown {
  const body = JSON.parse(JSON.stringify(value).replaceAll(assigned.uid, "<uid>")) as {
    kind?: string
    status?: unknown
    message?: string
    details?: { causes?: StatusCause[] }
    metadata?: Record<string, unknown>
  }
  for (const field of masked) delete body.metadata?.[field]
  // Ignore a CRD's status, which a controller writes asynchronously.
  if (body.kind === "CustomResourceDefinition") delete body.status
  if (body.status === "Failure") {
    delete body.metadata
    // Cut these messages after their first line, because the rest is a dump of Go values.
    const cut = (text = ""): string =>
      text.replace(/(may not change fields other than [^\n]*|may not be (?:changed|removed))\n[^]*$/, "$1")
    for (const cause of body.details?.causes ?? []) cause.message = cut(cause.message)
    body.message = cut(body.message)
    if (unordered) {
      body.details?.causes?.sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
      delete body.message
    }
    delete (body as { kind?: unknown }).kind
    delete (body as { apiVersion?: unknown }).apiVersion
  }
  return withoutNulls(body)
}

/** The current time in these tests. The tables mask it. */
const testNow = "1970-01-01T00:00:00Z"
const hidden = new Set<unknown>([null, "<assigned>", "<time>", testNow, assigned.address, assigned.port])

function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.filter((item) => !hidden.has(item)).map(withoutNulls)
  if (typeof value !== "object" || value === null) return value
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, item]) => !hidden.has(item))
      .map(([key, item]) => [key, withoutNulls(item)]),
  )
}

const groups = [
  "core",
  "apps",
  "networking",
  "storage",
  "others",
  "batch",
  "autoscaling",
  "certificates",
  "admissionregistration",
  "apiextensions",
]
const listFile = new URL("./rest-failing.txt", import.meta.url)
const failing = readKnownFailures(listFile)

describe("responses of a 1.36 server to creates and updates", () => {
  const tables = new Map(
    groups.map((group) => [group, readTable(`rest-${group}`) as unknown as RestCase[] | undefined]),
  )
  for (const [group, cases] of tables) {
    if (!cases) {
      test.skip(`needs tables/rest-${group}.json: set ORRERY_SHARED to the folder that holds tables/`, () => {})
      continue
    }
    test(`${group}: every case matches, except exactly the known failures`, () => {
      const listed = cases.map(({ id }) => id).filter((id) => failing.includes(id))
      expectKnownFailures(
        listed,
        cases.filter((item) => !check(item)).map(({ id }) => id),
      )
    })
  }
  const hasTables = [...tables.values()].every(Boolean)
  test.skipIf(!hasTables)("every id in rest-failing.txt names a case (needs tables/)", () => {
    const ids = new Set([...tables.values()].flatMap((cases = []) => cases.map(({ id }) => id)))
    expect(failing.filter((id) => !ids.has(id))).toEqual([])
  })
})

function check(item: RestCase): boolean {
  // A real server validates a schema's defaults in random order.
  const unordered = item.causesUnordered === true || JSON.stringify(item.response.body).includes("].default")
  let got: unknown
  try {
    got = normal(respond(item.request, item.setup), unordered)
  } catch (error) {
    got = String(error)
  }
  const want = normal(item.response.body, unordered)
  const agrees = isDeepStrictEqual(got, want)
  const show = process.env["SHOW_REST"]
  if (!agrees && show && new RegExp(show).test(`${item.kind} ${item.id}`))
    console.log(`${item.id}\n  want ${JSON.stringify(want)}\n  got  ${JSON.stringify(got)}`)
  return agrees
}
