import { goQuote } from "../../../core/api/go-text.ts"
import { objectPath, queryText } from "../../../core/api/path.ts"
import { print } from "../../../machine/command-kit/effects.ts"
import { filenameFlags, outputFlag, type Command } from "../command.ts"
import { allSubjects } from "../visitor.ts"
import { withChangeCause } from "../change-cause.ts"
import { editHeader, editSubjects } from "../editing.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { goJson } from "../../../core/api/go-json.ts"
import { fieldValidation, validateFlag } from "../validation.ts"

const formats: readonly string[] = ["json", "kyaml", "yaml"]

/** `kubectl edit`: opens objects in an editor and sends the changes. */
export const edit: Command = {
  name: "edit",
  flags: [
    ...filenameFlags,
    outputFlag,
    validateFlag,
    { name: "field-manager", type: "text" },
    { name: "output-patch", type: "bool" },
    { name: "subresource", type: "text" },
  ],
  *run(call) {
    const { flags } = call
    const query = queryText({
      fieldManager: flags.text("field-manager", "kubectl-edit"),
      fieldValidation: fieldValidation(call),
    })
    const subjects = yield* allSubjects(call, call.args, "all of a kind")
    if (subjects.length === 0) throw commandError("edit cancelled, no objects found")
    const output = flags.text("output")
    if (!["", ...formats].includes(output))
      throw commandError(
        `unable to match a printer suitable for the output format ${goQuote(output)}, allowed formats are: ${formats.join(",")}`,
      )
    yield* editSubjects(call, subjects, {
      header: editHeader,
      *send({ kind, namespace, name }, _edited, patch, contentType) {
        if (flags.bool("output-patch")) yield* print(`Patch: ${goJson(patch)}\n`)
        return yield* call.client.attempt(
          "PATCH",
          objectPath(kind, namespace, name, flags.text("subresource")) + query,
          withChangeCause(call, patch),
          contentType,
        )
      },
    })
  },
}
