import { collectionPath, queryText } from "../api/path.ts"
import type { Json, JsonObject } from "../base/json.ts"
import type { Run } from "../command-kit/asks.ts"
import { dryRunFlag, outputFlag, type Call } from "./command.ts"
import { compiledIn } from "./discovery.ts"
import { CommandError, misuse, refuse, wrapped } from "../command-kit/errors.ts"
import type { Flag } from "../command-kit/flags.ts"
import { withLastAppliedOfType } from "./last-applied.ts"
import { dryRunOf, report } from "./output.ts"
import { byText } from "../api/go-json.ts"
import type { FieldOrder } from "./printers.ts"
import { fieldValidation, validateFlag } from "./validation.ts"

/** What all commands understand that make an object of their flags. */
export const generatorFlags: readonly Flag[] = [
  outputFlag,
  dryRunFlag,
  validateFlag,
  { name: "save-config", type: "bool" },
  { name: "field-manager", type: "text" },
]

/** The one NAME of a `kubectl create` command; words behind `--` are none. */
export function oneName({ command, args, dash = args.length }: Call): string {
  const [name = ""] = args
  if (dash !== 1) throw misuse(command, `exactly one NAME is required, got ${dash}`)
  return name
}

/** Refuses a call without flags that it must have. Upstream: cobra's required flags. */
export function requireFlags({ flags }: Call, ...names: readonly string[]): void {
  const missing = names.filter((name) => !flags.given(name))
  if (missing.length > 0) throw refuse(`required flag(s) ${missing.map((name) => `"${name}"`).join(", ")} not set`)
}

/** The metadata of an object that is made: the namespace stands in it only where it was said. */
export const metadataFor = (
  { namespace, enforceNamespace }: Call,
  name: string,
  more: JsonObject = {},
): JsonObject => ({ name, ...(enforceNamespace ? { namespace } : {}), ...more })

/** A map as Go's encoder writes it. */
export const inKeyOrder = (map: Readonly<Record<string, Json>>): JsonObject =>
  Object.fromEntries(Object.entries(map).toSorted(([a], [b]) => byText(a, b)))

/** Those fields that say something. */
export const filled = (fields: Readonly<Record<string, Json | undefined>>): JsonObject =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([key, value]) =>
      value === undefined || value === "" || (Array.isArray(value) && value.length === 0) ? [] : [[key, value]],
    ),
  )

/** How an object is made. */
export interface Making {
  /** Stands before what went wrong ("failed to create deployment: "); without it the server's answer is said as it is. */
  readonly failing?: string
  readonly done?: string
  readonly manager?: string
}

/** An object that was made, and how it is shown. */
interface Made {
  readonly object: JsonObject
  readonly order: FieldOrder
}

/** Makes an object of a command's flags, with fields in the order of its type. Says nothing of it yet. */
export function* sendMade(
  call: Call,
  object: JsonObject,
  { failing = "", manager = "kubectl-create" }: Making = {},
): Run<Made> {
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
  const answer = yield* call.client.attempt("POST", collectionPath(kind, call.namespace) + query, body)
  if (!answer.ok) throw new CommandError([failing === "" ? answer.trouble : wrapped(answer.trouble, failing)])
  return { object: answer.body as JsonObject, order: "by name" }
}

/** Says that an object was made, or shows it. */
export function* tellMade(call: Call, { object, order }: Made, done = "created"): Run<void> {
  yield* report(
    call,
    compiledIn(object["apiVersion"] as string, object["kind"] as string),
    object,
    done,
    dryRunOf(call),
    order,
  )
}

/** Creates an object that a command has made of its flags, and says so. */
export function* createMade(call: Call, object: JsonObject, making: Making = {}): Run<void> {
  yield* tellMade(call, yield* sendMade(call, object, making), making.done)
}
