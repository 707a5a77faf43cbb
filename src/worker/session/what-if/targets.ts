import { readToolDocuments } from "../../../core/api/yaml.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { isObject } from "../../../core/base/json.ts"
import type { Kind } from "../../../core/api/kind.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { callsIn, commandsIn } from "../../../teaching/coach/command-line.ts"
import type { RecordedSetup } from "./setups.ts"

interface RecordedCall {
  readonly input: Input
  readonly namespace: string
  readonly file: string | undefined
}

const baseName = (path: string): string => path.replace(/^.*[/>]/, "")

/** Tells which objects the setups of a recording configure. It reads command lines without expanding them. */
export class SetupTargets {
  readonly #inputs: readonly Input[]
  readonly #clusterKinds: ReadonlySet<string>
  readonly #calls: RecordedCall[] = []

  constructor(inputs: readonly Input[], kinds: readonly Pick<Kind, "kind" | "namespaced">[]) {
    this.#inputs = inputs
    this.#clusterKinds = new Set(kinds.filter(({ namespaced }) => !namespaced).map(({ kind }) => kind))
    let current = "default"
    for (const input of inputs)
      for (const { verb, flags } of input.body.type === "terminal/line" ? callsIn(input.body.line) : []) {
        const namespace = flags.get("namespace") || current
        if (verb === "config set-context" && flags.has("current")) current = namespace
        if (!verb.startsWith("config")) this.#calls.push({ input, namespace, file: flags.get("filename") })
      }
  }

  /** A key for each object: its namespace, kind and name. A command without a manifest is known by its text. */
  of({ input, text }: Pick<RecordedSetup, "input" | "text">): readonly string[] {
    const documents = text.includes("apiVersion") ? readToolDocuments(text).documents : []
    const objects = documents.flatMap(({ value }) => (isObject(value) && "kind" in value ? [value] : []))
    const namespaces = new Set(this.#callsUsing(input).map(({ namespace }) => namespace))
    return (namespaces.size > 0 ? [...namespaces] : ["default"]).flatMap((fallback) => {
      if (objects.length === 0) return [`${fallback}/${text}`]
      return objects.map((object) => {
        const kind = textAt(object, "kind")
        const namespace = this.#clusterKinds.has(kind) ? "" : textAt(object, "metadata", "namespace") || fallback
        return `${namespace}/${kind}/${textAt(object, "metadata", "name")}`
      })
    })
  }

  /** The kubectl calls of the input's own command, and the later ones that read a file which that command names. */
  #callsUsing({ number, body }: Input): readonly RecordedCall[] {
    if (!("run" in body)) return []
    const { run } = body
    const command = this.#inputs.findLast(
      (each) => each.number <= number && each.body.type === "terminal/line" && each.body.run === run,
    )
    if (command?.body.type !== "terminal/line") return []
    const own = this.#calls.filter(({ input }) => input === command)
    const ownReaders = own.filter(({ file }) => file !== undefined)
    if (ownReaders.length > 0) return ownReaders
    const names = new Set(commandsIn(command.body.line).flat().map(baseName))
    const laterReaders = this.#calls.filter(
      ({ input, file = "-" }) => input.number > number && file !== "-" && names.has(baseName(file)),
    )
    return [...own, ...laterReaders]
  }
}
