// Likely mistakes in a scenario file that its schema accepts.
import { valueAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Problem } from "../../core/base/shape/shape.ts"
import { studentScript } from "../scenarios/student-copy.ts"
import type { TypedSpec } from "../scenarios/script/as-typed.ts"
import { withFiles, type Files } from "../scenarios/script/files.ts"
import { meaningOf } from "../scenarios/script/setting-value.ts"
import type { WrittenScript } from "../scenarios/script/written.ts"

/** As in kubectl, some unquoted words are booleans, so a parameter named `n` is declared as "false". */
export const booleanParams = (spec: JsonObject): readonly Problem[] =>
  Object.entries({ true: "y, yes or on", false: "n, no or off" })
    .filter(([name]) => valueAt(spec, ["params", name]) !== undefined)
    .map(([name, words]) => ({ path: "spec.params", message: `YAML reads the name ${words} as ${name}; quote it` }))

/** Only `{{ name }}` gives the text that was typed. In `string(name)` or a branch of `?:`, the tag 1.30 becomes 1.3. */
export function lostDigits({ spec, settings, params }: TypedSpec, files: Files): readonly Problem[] {
  const owners = { "experiment.settings": settings, params }
  return Object.entries(owners).flatMap(([owner, texts]) =>
    [...texts]
      .filter(([name]) => /^\w+$/.test(name))
      .flatMap(([name, own]) => {
        const text = own.find((each) => meaningOf(each) !== undefined)
        const printed = new RegExp(String.raw`string\( *${name} *\)|\? *${name} *:[^{]*\}\}|: *${name} *\}\}`)
        if (text === undefined || !printed.test(JSON.stringify(withFiles(spec, files)))) return []
        const message = `an expression prints ${text} as ${meaningOf(text)}: put quotes around it to keep its digits`
        return [{ path: `spec.${owner}.${name}`, message }]
      }),
  )
}

export const emptyHints = ({ hints = [] }: WrittenScript): readonly Problem[] =>
  hints.flatMap((hint, i) =>
    hint.text.trim() === "" ? [{ path: `spec.hints[${i}]`, message: "the hint has no text" }] : [],
  )

/** The students' copy of an exam has its manifests as they are. `script` has them inlined. */
export function publishedComments(script: WrittenScript): readonly Problem[] {
  if (studentScript(script) === script) return []
  const manifests = [
    ...(script.manifests ?? []).map((manifest, i) => ({ path: `spec.manifests[${i}]`, manifest })),
    ...(script.timeline ?? []).map((step, i) => ({
      path: `spec.timeline[${i}].do.apply`,
      manifest: step.do?.apply,
    })),
  ]
  return manifests.flatMap(({ path, manifest }) => {
    if (typeof manifest !== "object") return []
    const lines = manifest.text.split("\n")
    const [first, ...more] = lines.flatMap((line, i) => (/(^|\s)#(?!!)/.test(line) ? [i + 1] : []))
    if (first === undefined) return []
    const others = more.length > 0 ? `, and ${more.length} more` : ""
    return [{ path, message: `students can read the comment in ${manifest.name}:${first}${others}` }]
  })
}
