import type { ApiObject } from "../../api/meta.ts"
import type { ResourceType } from "../../api/resource-type.ts"
import type { Json, JsonObject } from "../../base/json.ts"
import type { Run } from "../../command-kit/asks.ts"
import { isMissing, type Query } from "../client.ts"
import type { Call } from "../command.ts"
import { CommandError, refuse, type Trouble } from "../../command-kit/errors.ts"
import { readManifests } from "../manifests.ts"
import { kindsNamed, named, selectorQuery, type Target } from "../targets.ts"

/** The server's responses for one kind: lists, objects or tables. */
export interface Group {
  readonly kind: ResourceType
  readonly answers: readonly Json[]
}

export interface Found {
  readonly groups: readonly Group[]
  readonly troubles: readonly Trouble[]
  /** Whether one object was requested by name. It is then printed on its own, not in a list. */
  readonly single: boolean
}

/** The response format to request. */
export interface Form {
  readonly accept: string
  readonly query: Query
}

/** Fetches the objects that the arguments or `-f` name. */
export function* found(call: Call, form: Form): Run<Found> {
  if (call.flags.given("filename")) {
    const { manifests, troubles } = yield* readManifests(call)
    return yield* byName(call, form, manifests, troubles)
  }
  const what = yield* named(call, call.args)
  const chooses = call.flags.text("selector") !== "" || call.flags.text("field-selector") !== ""
  if (what.type === "objects") {
    if (chooses)
      throw refuse(
        call.args.some((arg) => arg.includes("/"))
          ? "selectors and the all flag cannot be used when passing resource/name arguments"
          : "name cannot be provided when a selector is specified",
      )
    return yield* byName(call, form, what.objects, [])
  }
  const groups: Group[] = []
  const troubles: Trouble[] = []
  for (const kind of kindsNamed(what)) {
    const query = { ...selectorQuery(call), ...form.query }
    try {
      groups.push({
        kind,
        answers: yield* call.client.pages(kind, kind.namespaced ? call.namespace : "", query, form.accept),
      })
    } catch (error) {
      // A user may be allowed to list only some of the types.
      if (!(error instanceof CommandError) || !error.troubles.every(isForbidden)) throw error
      troubles.push(...error.troubles)
    }
  }
  if (groups.length === 0 && troubles.length > 0) throw new CommandError(troubles)
  return { groups, troubles, single: false }
}

const isForbidden = (trouble: Trouble): boolean => trouble.type === "status" && trouble.status.code === 403

function* byName(
  call: Call,
  { accept, query }: Form,
  targets: readonly Target[],
  before: readonly Trouble[],
): Run<Found> {
  const groups: { kind: ResourceType; answers: Json[] }[] = []
  const troubles: Trouble[] = [...before]
  for (const { kind, namespace, name } of targets) {
    const attempt = yield* call.client.get(kind, namespace, name, {
      accept,
      query,
      subresource: call.flags.text("subresource"),
    })
    if (!attempt.ok) {
      if (!(call.flags.bool("ignore-not-found") && isMissing(attempt.trouble))) troubles.push(attempt.trouble)
      continue
    }
    const last = groups.at(-1)
    if (last?.kind === kind) last.answers.push(attempt.body)
    else groups.push({ kind, answers: [attempt.body] })
  }
  return { groups, troubles, single: targets.length === 1 }
}

/** The objects in a group's responses. List items get their `apiVersion` and `kind` filled in. */
export function objectsIn({ kind, answers }: Group): readonly ApiObject[] {
  return answers.flatMap((answer) => {
    const { items } = answer as JsonObject
    return Array.isArray(items)
      ? (items as unknown as readonly ApiObject[]).map((item) => ({
          ...item,
          apiVersion: kind.apiVersion,
          kind: kind.kind,
        }))
      : [answer as unknown as ApiObject]
  })
}
