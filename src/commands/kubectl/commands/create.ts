import { collectionPath, queryText } from "../../../core/api/path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import { dryRunFlag, filenameFlags, outputFlag, selectorFlag, type Call, type Command } from "../command.ts"
import {
  CommandError,
  usageError,
  commandError,
  withSource,
  type Failure,
} from "../../../machine/command-kit/errors.ts"
import { editBeforeCreating } from "../editing.ts"
import { fieldManagerFlag } from "../visitor.ts"
import { withLastApplied } from "../last-applied.ts"
import { readManifests, reportDocument, type Manifest } from "../manifests.ts"
import { dryRunOf, report } from "../output.ts"
import { writeRaw } from "../raw.ts"
import { fieldValidation, validateFlag } from "../validation.ts"

/** `kubectl create -f`: creates the objects in manifests. An object that already exists is an error. */
export const create: Command = {
  name: "create",
  flags: [
    ...filenameFlags,
    selectorFlag,
    outputFlag,
    dryRunFlag,
    validateFlag,
    { name: "save-config", type: "bool" },
    { name: "edit", type: "bool" },
    { name: "raw", type: "text" },
    fieldManagerFlag,
  ],
  *run(call) {
    if (call.args.length > 0) throw usageError("create", `Unexpected args: [${call.args.join(" ")}]`)
    if (!call.flags.given("filename")) throw commandError("must specify one of -f and -k")
    if (call.flags.given("raw")) return yield* writeRaw(call, "POST")
    const validation = fieldValidation(call)
    const { manifests, failures } = yield* readManifests(call)
    const all: Failure[] = [...failures]
    if (manifests.length + all.length === 0) throw commandError("no objects passed to create")
    for (const manifest of manifests) {
      if (call.flags.bool("edit")) {
        all.push(...(yield* editBeforeCreating(manifest.object, (text) => createEdited(call, text, validation))))
        continue
      }
      const failure = yield* createOne(call, manifest, validation)
      if (failure) all.push(failure)
      yield* reportDocument(manifest.document, failure ?? null)
    }
    if (all.length > 0) throw new CommandError(all)
  },
}

function* createEdited(call: Call, text: string, validation: string): Run<readonly Failure[]> {
  const flags = call.flags.without("kustomize", "selector").with("filename", "-")
  const { manifests, failures } = yield* readManifests({ ...call, flags, stdin: text })
  const all = [...failures]
  for (const manifest of manifests) {
    const failure = yield* createOne(call, { ...manifest, source: "edited-file" }, validation)
    if (failure) all.push(failure)
  }
  return all
}

function* createOne(
  call: Call,
  { kind, namespace, object, source }: Manifest,
  validation: string,
): Run<Failure | undefined> {
  const dryRun = dryRunOf(call)
  const body = call.flags.bool("save-config") ? withLastApplied(object) : object
  if (dryRun === "client") {
    yield* report(call, kind, body, "created")
    return undefined
  }
  const query = queryText({
    ...(dryRun === "server" ? { dryRun: "All" } : {}),
    fieldManager: call.flags.text("field-manager", "kubectl-create"),
    fieldValidation: validation,
  })
  const response = yield* call.client.create(collectionPath(kind, namespace) + query, body)
  if (!response.ok) return withSource(response.failure, "creating", source)
  const created: JsonObject = response.body
  // Creating a Binding returns a Status, and kubectl prints the kind of the response.
  yield* report(call, created["kind"] === "Status" ? { group: "", kind: "Status" } : kind, created, "created")
  return undefined
}
