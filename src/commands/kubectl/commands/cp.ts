import { baseName } from "../../../core/base/base-name.ts"
import { linkTarget } from "../../../machine/shell/links.ts"
import { joinPath } from "../../../machine/shell/commands/paths.ts"
import { readTar, writeTar, type TarEntry } from "../../../core/base/tar-format.ts"
import {
  printError,
  instantNow,
  readFile,
  readFolder,
  type FileProblem,
  type Run,
} from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import { resolvePod } from "../pods/pods-of.ts"
import { resolveContainer, streamSession } from "../pods/session.ts"

/** `[[NAMESPACE/]POD:]PATH`. */
interface FileSpec {
  readonly namespace?: string | undefined
  readonly pod?: string | undefined
  readonly path: string
}

/** Runs a command in the container. Returns its exit code and its output. */
type Exec = (argv: readonly string[], input?: string) => Run<{ readonly code: number; readonly output: string }>

/** `kubectl cp`: runs `tar` in the container, as the real one does, so the image must have it. */
export const cp: Command = {
  name: "cp",
  flags: [
    { name: "container", short: "c", type: "text" },
    { name: "no-preserve", type: "bool" },
  ],
  *run(call) {
    const [source, destination] = call.args.map(parseSpec)
    if (!source || !destination || call.args.length !== 2) throw commandError("source and destination are required")
    if ((source.pod === undefined) === (destination.pod === undefined))
      throw commandError(
        `one of src or dest must be a ${source.pod === undefined ? "remote" : "local"} file specification`,
      )
    if (source.path === "" || destination.path === "") throw commandError("filepath can not be empty")
    if (source.pod === undefined) yield* upload(call, source.path, destination)
    else yield* download(yield* execIn(call, source), source.path, destination.path)
  },
}

function parseSpec(word: string): FileSpec {
  const [place = "", path] = word.split(/:(.*)/s)
  if (path === undefined) return { path: word }
  const [pod = "", namespace, ...more] = place.split("/").toReversed()
  if (pod === "" || more.length > 0)
    throw commandError("filespec must match the canonical format: [[namespace/]pod:]file/path")
  return { namespace, pod, path }
}

function* execIn(outer: Call, spec: FileSpec): Run<Exec> {
  const call = { ...outer, namespace: spec.namespace ?? outer.namespace }
  const pod = yield* resolvePod(call, spec.pod ?? "")
  const { phase } = pod.status
  if (phase === "Succeeded" || phase === "Failed")
    throw commandError(`cannot exec into a container in a completed pod; current phase is ${phase}`)
  const container = yield* resolveContainer(call, pod)
  return function* (argv, stdin) {
    const output: string[] = []
    const partner = { pod, container, subresource: "exec", argv, stdin: stdin !== undefined, tty: false } as const
    const code = yield* streamSession({ ...call, stdin }, partner, output)
    return { code, output: output.join("") }
  }
}

function* check(code: number): Run<void> {
  if (code === 0) return
  yield* printError(`command terminated with exit code ${code}\n`)
  throw new CommandError([], code)
}

function* upload(call: Call, source: string, destination: FileSpec): Run<void> {
  const entries = yield* entriesOf(source, "")
  const exec = yield* execIn(call, destination)
  const isDirectory = (yield* exec(["test", "-d", destination.path])).code === 0
  const path = (isDirectory ? joinPath(destination.path, baseName(source)) : destination.path).replace(/\/+$/, "")
  const directory = path.replace(/[^/]*$/, "")
  const named = entries.map((entry) => ({ ...entry, name: baseName(path) + entry.name }))
  const archive = writeTar(named, Math.floor((yield* instantNow()) / 1_000_000))
  const options = call.flags.bool("no-preserve") ? ["--no-same-permissions", "--no-same-owner"] : []
  yield* check(
    (yield* exec(["tar", ...options, "-xmf", "-", ...(directory === "" ? [] : ["-C", directory])], archive)).code,
  )
}

/** A local file or directory, with names relative to it. */
function* entriesOf(root: string, name: string): Run<readonly TarEntry[]> {
  const text = yield* readFile(root + name)
  if (typeof text === "string") return [{ name, mode: 0o644, text }]
  const children = yield* readFolder(root + name)
  if ("problem" in children) throw commandError(`${root} doesn't exist in local filesystem`)
  const entries: TarEntry[] = [{ name: `${name}/`, mode: 0o755, text: "" }]
  for (const child of children) entries.push(...(yield* entriesOf(root, `${name}/${baseName(child)}`)))
  return entries
}

function* download(exec: Exec, source: string, destination: string): Run<void> {
  const { code, output } = yield* exec(["tar", "cf", "-", source])
  const prefix = source.replace(/^\/+|\/+$/g, "")
  for (const { name, text } of readTar(output) ?? []) {
    if (name.endsWith("/")) continue
    if (!name.startsWith(prefix) || name.slice(prefix.length).split("/").includes(".."))
      throw commandError("tar contents corrupted")
    const path = destination + name.slice(prefix.length)
    const target = linkTarget(text)
    if (target !== undefined) {
      yield* printError(
        `warning: skipping symlink: "${path}" -> "${target}" (consider using "kubectl exec -- tar cf - ${source} | tar xf -")\n`,
      )
      continue
    }
    const refused = (yield { type: "keep", path, text }) as FileProblem | null
    if (refused) throw commandError(`open ${path}: ${refused.problem}`)
  }
  yield* check(code)
}
