import { collectionPath, queryText } from "../../core/api/path.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import type { Run } from "../../machine/command-kit/effects.ts"
import { withChangeCause } from "./change-cause.ts"
import { dryRunFlag, outputFlag, type Call } from "./command.ts"
import { compiledIn } from "./discovery.ts"
import { CommandError, usageError, commandError, wrapFailure } from "../../machine/command-kit/errors.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"
import { withLastAppliedOfType } from "./last-applied.ts"
import { dryRunOf, report } from "./output.ts"
import { byText } from "../../core/api/go-json.ts"
import type { FieldOrder } from "./printers.ts"
import { fieldValidation, validateFlag } from "./validation.ts"

/** The flags shared by all commands that generate an object from flags. */
export const generatorFlags: readonly Flag[] = [
  outputFlag,
  dryRunFlag,
  validateFlag,
  { name: "save-config", type: "bool" },
  { name: "field-manager", type: "text" },
]

/** The single NAME argument of a `kubectl create` command. Arguments after `--` do not count. */
export function oneName({ command, args, dash = args.length }: Call): string {
  const [name = ""] = args
  if (dash !== 1) throw usageError(command, `exactly one NAME is required, got ${dash}`)
  return name
}

/** Throws if any of these flags is missing. Upstream: cobra's required flags. */
export function requireFlags({ flags }: Call, ...names: readonly string[]): void {
  const missing = names.filter((name) => !flags.given(name))
  if (missing.length > 0)
    throw commandError(`required flag(s) ${missing.map((name) => `"${name}"`).join(", ")} not set`)
}

/** The metadata of a generated object. It includes the namespace only if `--namespace` was given. */
export const metadataFor = (
  { namespace, enforceNamespace }: Call,
  name: string,
  more: JsonObject = {},
): JsonObject => ({ name, ...(enforceNamespace ? { namespace } : {}), ...more })

/** Sorts a map by key, as Go's encoder does. */
export const inKeyOrder = (map: Readonly<Record<string, Json>>): JsonObject =>
  Object.fromEntries(Object.entries(map).toSorted(([a], [b]) => byText(a, b)))

/** Drops the fields that are undefined, empty strings or empty lists. */
export const omitEmpty = (fields: Readonly<Record<string, Json | undefined>>): JsonObject =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([key, value]) =>
      value === undefined || value === "" || (Array.isArray(value) && value.length === 0) ? [] : [[key, value]],
    ),
  )

/** Options for creating a generated object. */
export interface CreateOptions {
  /** The prefix for errors ("failed to create deployment: "). Without it, the server's error is printed unchanged. */
  readonly errorPrefix?: string
  readonly done?: string
  readonly manager?: string
}

/**
 * A created object, and the order in which to print its fields: that of its Go type if kubectl generated it, or
 * alphabetical if the server returned it.
 */
interface Created {
  readonly object: JsonObject
  readonly order: FieldOrder
}

/**
 * Sends a generated object to the server, unless this is a client dry run. Prints nothing. The object's fields must be
 * in the order of its Go struct, because they may be printed in that order.
 */
export function* sendGenerated(
  call: Call,
  generated: JsonObject,
  { errorPrefix = "", manager = "kubectl-create" }: CreateOptions = {},
): Run<Created> {
  const object = withChangeCause(call, generated)
  const kind = compiledIn(object["apiVersion"] as string, object["kind"] as string)
  const dryRun = dryRunOf(call)
  const validation = manager === "kubectl-create" ? { fieldValidation: fieldValidation(call) } : {}
  const body = call.flags.bool("save-config") ? withLastAppliedOfType(object) : object
  if (dryRun === "client") return { object: body, order: "of the type" }
  const query = queryText({
    ...(dryRun === "server" ? { dryRun: "All" } : {}),
    fieldManager: call.flags.text("field-manager", manager),
    ...validation,
  })
  const response = yield* call.client.attempt("POST", collectionPath(kind, call.namespace) + query, body)
  if (!response.ok)
    throw new CommandError([errorPrefix === "" ? response.failure : wrapFailure(response.failure, errorPrefix)])
  return { object: response.body, order: "by name" }
}

/** Reports that an object was created, or prints it in the `-o` format. */
export function* reportCreated(call: Call, { object, order }: Created, done = "created"): Run<void> {
  yield* report(
    call,
    compiledIn(object["apiVersion"] as string, object["kind"] as string),
    object,
    done,
    dryRunOf(call),
    order,
  )
}

/** Creates a generated object and reports it. */
export function* createGenerated(call: Call, object: JsonObject, options: CreateOptions = {}): Run<void> {
  yield* reportCreated(call, yield* sendGenerated(call, object, options), options.done)
}
