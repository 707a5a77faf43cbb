import { diffStrategic } from "../../../core/api/patch/strategic-diff.ts"
import { definitionOf, patchSchemaOf } from "../../../core/api/schema/definition.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import { allFlag, dryRunFlag, outputFlag, selectorFlag, type Call, type Command } from "../command.ts"
import { eachSubject, fieldManagerFlag, patchSubject, strategic, type Subject } from "../visitor.ts"
import {
  CommandError,
  messageForError,
  usageError,
  commandError,
  type Failure,
} from "../../../machine/command-kit/errors.ts"
import { dryRunOf, report } from "../output.ts"
import { existingTaints, parseTaints, reorganizeTaints, type Taint, type TaintChanges } from "../taints.ts"
import { kindOf } from "../targets.ts"
import { asTyped } from "../typed.ts"
import { validateFlag } from "../validation.ts"

/** `kubectl taint nodes NAME key=value:effect key-`: adds and removes node taints. */
export const taint: Command = {
  name: "taint",
  flags: [
    selectorFlag,
    outputFlag,
    dryRunFlag,
    allFlag,
    validateFlag,
    { name: "overwrite", type: "bool" },
    fieldManagerFlag,
  ],
  *run(call) {
    const { resources, words } = split(call.args)
    if (resources.length === 0) throw commandError("one or more resources must be specified as <resource> <name>")
    if (words.length === 0) throw commandError("at least one taint update is required")
    const changes = read(words)
    yield* check(call, resources, changes)
    const [, ...names] = resources
    const selects = call.flags.bool("all") || call.flags.text("selector") !== ""
    yield* eachSubject(call, selects ? ["nodes"] : ["nodes", ...names], (subject) => taintOne(call, subject, changes))
  },
}

function split(args: readonly string[]): { readonly resources: readonly string[]; readonly words: readonly string[] } {
  const isTaint = (word: string): boolean => word.includes("=") || word.includes(":") || word.endsWith("-")
  const first = args.findIndex(isTaint)
  if (first < 0) return { resources: args, words: [] }
  const stray = args.slice(first).find((word) => !isTaint(word))
  if (stray !== undefined) throw commandError(`all resources must be specified before taint changes: ${stray}`)
  return { resources: args.slice(0, first), words: args.slice(first) }
}

function read(words: readonly string[]): TaintChanges {
  try {
    return parseTaints(words)
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    throw usageError("taint", error.failures.map(messageForError).join(""))
  }
}

function* check(call: Call, [type = "", ...names]: readonly string[], { added, removed }: TaintChanges): Run<void> {
  const kind = yield* kindOf(call, type)
  if (kind.kind !== "Node")
    throw commandError(`invalid resource type ${type.toLowerCase()}, only node types are supported`)
  const clashes = added.flatMap((own) =>
    removed
      .filter((gone) => gone.key === own.key && (gone.effect === "" || gone.effect === own.effect))
      .map(({ key, effect }) => `${key}=${effect}`),
  )
  if (clashes.length > 0)
    throw commandError(
      `can not both modify and remove the following taint(s) in the same command: ${clashes.join(", ")}`,
    )
  const [all, selector] = [call.flags.bool("all"), call.flags.text("selector")]
  if (all && selector !== "") throw commandError("setting 'all' parameter with a non empty selector is prohibited")
  if (!all && selector === "" && names.length === 0)
    throw commandError("at least one resource name must be specified since 'all' parameter is not set")
}

function* taintOne(call: Call, { kind, ...subject }: Subject, changes: TaintChanges): Run<Failure | undefined> {
  const before = asTyped(kind, subject.object)
  const { taints: own = [] } = before["spec"] as { readonly taints?: readonly Taint[] }
  const overwrite = call.flags.bool("overwrite")
  const existing = overwrite ? "" : existingTaints(own, changes.added)
  if (existing !== "")
    return {
      type: "text",
      message: `node ${subject.name} already has ${existing} taint(s) with same effect(s) and --overwrite is false`,
    }
  const { taints, done, missing } = reorganizeTaints(own, changes, overwrite)
  if (missing.length > 0)
    return { type: "text", message: missing.length === 1 ? (missing[0] ?? "") : `[${missing.join(", ")}]` }
  const { taints: _before, ...spec } = before["spec"] as JsonObject
  const after = {
    ...before,
    spec: { ...spec, ...(taints.length > 0 ? { taints: taints as unknown as JsonObject[] } : {}) },
  }
  if (dryRunOf(call) === "client") {
    yield* report(call, kind, after, done, "none")
    return undefined
  }
  const patch = diffStrategic({ ...before }, { ...after }, patchSchemaOf(definitionOf("v1/Node"))) as JsonObject
  const response = yield* patchSubject(call, { kind, ...subject }, patch, strategic, dryRunOf(call))
  if (!response.ok) return response.failure
  // Like the real kubectl, this prints no dry-run suffix.
  yield* report(call, kind, response.body, done, "none")
  return undefined
}
