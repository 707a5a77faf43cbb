import type { Json, JsonObject } from "../../../core/base/json.ts"
import { encodeBase64 } from "../../../core/api/schema/scalars.ts"
import { print, readFile, type Run } from "../../../machine/command-kit/effects.ts"
import { outputFlag, type Command } from "../command.ts"
import { commandError, usageError } from "../../../machine/command-kit/errors.ts"
import { asObject } from "../kubeconfig-change.ts"
import { readKubeconfig, withResolvedPaths, type Kubeconfig, type Named } from "../kubeconfig.ts"
import { printResult, printerOf } from "../printers.ts"

/** `kubectl config view`: prints the merged kubeconfig. Secrets are redacted unless `--raw` or `--flatten` is given. */
export const configView: Command = {
  name: "config view",
  local: true,
  flags: [
    outputFlag,
    { name: "merge", type: "bool" },
    { name: "minify", type: "bool" },
    { name: "flatten", type: "bool" },
    { name: "raw", type: "bool" },
  ],
  *run(call) {
    const { flags, args } = call
    if (args.length > 0) throw usageError("config view", `unexpected arguments: [${args.join(" ")}]`)
    if (!flags.bool("merge", true))
      throw commandError("--merge=false is not simulated: name one file with --kubeconfig")
    const read = yield* readKubeconfig(flags, true)
    const entries = flags.bool("flatten") ? withResolvedPaths(read) : read
    const all = { ...entries, currentContext: flags.text("context") || read.currentContext }
    const shown = flags.bool("minify") ? minified(all) : all
    const flat = flags.bool("flatten") ? yield* flattened(shown) : shown
    const config = flags.bool("raw") || flags.bool("flatten") ? flat : withoutSecrets(flat)
    yield* printResult((yield* printerOf(call, { order: "of the type", defaultFormat: "yaml" }))(asObject(config)))
  },
}

/** `kubectl config current-context`. */
export const configCurrentContext: Command = {
  name: "config current-context",
  local: true,
  flags: [],
  *run({ flags }) {
    const { currentContext } = yield* readKubeconfig(flags, true)
    if (currentContext === "") throw commandError("current-context is not set")
    yield* print(`${currentContext}\n`)
  },
}

type Shown = Omit<Kubeconfig, "files">

/** Keeps only the entries that the current context uses. */
function minified({ clusters, users, contexts, currentContext }: Shown): Shown {
  if (currentContext === "") throw commandError("current-context must exist in order to minify")
  const context = contexts.find(({ name }) => name === currentContext)
  if (!context) throw commandError(`cannot locate context ${currentContext}`)
  return {
    currentContext,
    contexts: [context],
    clusters: clusters.filter(({ name }) => name === context.value["cluster"]),
    users: users.filter(({ name }) => name === context.value["user"]),
  }
}

const secret: Readonly<Record<string, string>> = {
  "certificate-authority-data": "DATA+OMITTED",
  "client-certificate-data": "DATA+OMITTED",
  "client-key-data": "DATA+OMITTED",
  token: "REDACTED",
  password: "REDACTED",
}

function withoutSecrets({ clusters, users, ...rest }: Shown): Shown {
  const hide = (value: JsonObject): JsonObject =>
    Object.fromEntries(Object.entries(value).map(([field, each]): [string, Json] => [field, secret[field] ?? each]))
  const hidden = (all: readonly Named<JsonObject>[]): Named<JsonObject>[] =>
    all.map(({ name, value }) => ({ name, value: hide(value) }))
  return { ...rest, clusters: hidden(clusters), users: hidden(users) }
}

/** Embeds the certificate and key files that the kubeconfig refers to, for `--flatten`. */
function* flattened({ clusters, users, ...rest }: Shown): Run<Shown> {
  const fill = function* (all: readonly Named<JsonObject>[], fields: readonly string[]): Run<Named<JsonObject>[]> {
    const filled: Named<JsonObject>[] = []
    for (const { name, value } of all) {
      let own = value
      for (const field of fields) {
        const { [field]: path, ...others } = own
        if (typeof path !== "string") continue
        const text = yield* readFile(path)
        if (typeof text !== "string") throw commandError(`open ${path}: ${text.problem}`)
        own = { ...others, [`${field}-data`]: encodeBase64(text) }
      }
      filled.push({ name, value: own })
    }
    return filled
  }
  return {
    ...rest,
    clusters: yield* fill(clusters, ["certificate-authority"]),
    users: yield* fill(users, ["client-certificate", "client-key"]),
  }
}
