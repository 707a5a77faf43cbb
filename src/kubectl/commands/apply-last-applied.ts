import { objectPath, queryText } from "../../api/path.ts"
import { readDocuments } from "../../api/yaml.ts"
import type { ApiObject } from "../../api/meta.ts"
import type { JsonObject } from "../../base/json.ts"
import { print, type Run } from "../../command-kit/asks.ts"
import { isMissing, type Attempt } from "../client.ts"
import { describeTarget } from "../apply-patch.ts"
import { allFlag, dryRunFlag, filenameFlags, outputFlag, selectorFlag, type Call, type Command } from "../command.ts"
import { allSubjects, eachSubject, merge, type Subject } from "../each.ts"
import { editSubjects } from "../editing.ts"
import { CommandError, misuse, refuse, withSource } from "../../command-kit/errors.ts"
import type { Target } from "../targets.ts"
import { lastApplied, lastAppliedAnnotation } from "../last-applied.ts"
import { readManifests } from "../manifests.ts"
import { dryRunOf, report } from "../output.ts"
import { goJson } from "../../api/go-json.ts"
import { toYaml } from "../../api/yaml-writer.ts"
import { fieldValidation, validateFlag } from "../validation.ts"

/** `kubectl apply view-last-applied`: prints the last applied configuration. */
export const viewLastApplied: Command = {
  name: "apply view-last-applied",
  flags: [...filenameFlags, selectorFlag, outputFlag, allFlag],
  *run(call) {
    const output = call.flags.text("output", "yaml")
    const notes: string[] = []
    yield* eachSubject(
      call,
      call.args,
      // eslint-disable-next-line require-yield -- the work is to remember
      function* ({ object }) {
        const note = lastApplied(object as unknown as JsonObject)
        if (note !== undefined) notes.push(note)
        return undefined
      },
      "all of a kind",
    )
    for (const note of notes) {
      const value = readDocuments(note).documents[0]?.value ?? null
      if (output === "yaml") yield* print(toYaml(value))
      else if (output === "json") yield* print(`${JSON.stringify(value, null, 2)}\n`)
      else
        throw misuse(
          "apply view-last-applied",
          `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`,
        )
    }
  },
}

/** `kubectl apply set-last-applied -f`: stores a manifest as the last applied configuration, without applying it. */
export const setLastApplied: Command = {
  name: "apply set-last-applied",
  flags: [...filenameFlags, outputFlag, dryRunFlag, { name: "create-annotation", type: "bool" }],
  *run(call) {
    if (!call.flags.given("filename")) throw refuse("must specify one of -f and -k")
    const { manifests, troubles } = yield* readManifests(call)
    if (troubles.length > 0) throw new CommandError(troubles)
    const changed: { readonly target: Target; readonly object: JsonObject; readonly note: string }[] = []
    for (const manifest of manifests) {
      const live = yield* call.client.get(manifest.kind, manifest.namespace, manifest.name)
      if (!live.ok)
        throw new CommandError([
          isMissing(live.trouble)
            ? live.trouble
            : withSource(
                live.trouble,
                `retrieving current configuration of:\n${describeTarget(manifest)}\nfrom server for:`,
                manifest.source,
              ),
        ])
      const before = lastApplied(live.body as JsonObject)
      if (before === undefined && !call.flags.bool("create-annotation"))
        throw refuse(
          `no last-applied-configuration annotation found on resource: ${manifest.name}, to create the annotation, run the command with --create-annotation`,
        )
      const note = goJson(manifest.object)
      if (before?.trim() === note) yield* print(`set-last-applied ${manifest.name}: no changes required.\n`)
      else changed.push({ target: manifest, object: live.body as JsonObject, note })
    }
    for (const { target, object, note } of changed) {
      const dryRun = dryRunOf(call)
      const answer: Attempt =
        dryRun === "client"
          ? { ok: true, body: object }
          : yield* noteDown(call, target, note, dryRun === "server" ? { dryRun: "All" } : {})
      if (!answer.ok) throw new CommandError([answer.trouble])
      yield* report(call, target.kind, answer.body as JsonObject, "configured")
    }
  },
}

const header = `# Please edit the 'last-applied-configuration' annotations below.
# Lines beginning with a '#' will be ignored, and an empty file will abort the edit.
#
`

/** `kubectl apply edit-last-applied`: opens the last applied configuration in an editor. */
export const editLastApplied: Command = {
  name: "apply edit-last-applied",
  flags: [...filenameFlags, outputFlag, validateFlag, { name: "field-manager", type: "text" }],
  *run(call) {
    const query = {
      fieldManager: call.flags.text("field-manager", "kubectl-client-side-apply"),
      fieldValidation: fieldValidation(call),
    }
    const noted = (yield* allSubjects(call, call.args, "all of a kind")).flatMap(asNoted)
    if (noted.length === 0)
      throw refuse(
        "no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`",
      )
    yield* editSubjects(call, noted, {
      header,
      send: (subject, edited) => noteDown(call, subject, goJson(edited), query),
    })
  },
}

/** Replaces the subject's object with its last applied configuration. Empty if it has none. */
function asNoted(subject: Subject): Subject[] {
  const note = lastApplied(subject.object as unknown as JsonObject)
  return note === undefined
    ? []
    : [{ ...subject, object: (readDocuments(note).documents[0]?.value ?? {}) as unknown as ApiObject }]
}

function* noteDown(
  call: Call,
  { kind, namespace, name }: Target,
  note: string,
  query: Readonly<Record<string, string>>,
): Run<Attempt> {
  return yield* call.client.attempt(
    "PATCH",
    objectPath(kind, namespace, name) + queryText(query),
    { metadata: { annotations: { [lastAppliedAnnotation]: note } } },
    merge,
  )
}
