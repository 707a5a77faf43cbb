import { checkedLength } from "./expand.ts"
import type { Redirect, Text } from "./script.ts"
import {
  absolute,
  type Dialect,
  type Frame,
  type OutputChunk,
  type ShellFiles,
  type ShellState,
  type Sink,
  type Sinks,
} from "./state.ts"

/** The destinations (sinks) of standard output and standard error for a command that has no redirections of its own. */
export function sinksOf(frames: readonly Frame[]): Sinks {
  let sinks: Sinks = { output: { type: "own", fd: 1 }, errors: { type: "own", fd: 2 } }
  for (const frame of frames) {
    if (frame.type === "capture") sinks = { ...sinks, output: { type: "capture", slot: frame.slot } }
    else if (frame.type === "redirect") ({ sinks } = frame)
  }
  return sinks
}

/**
 * Applies a command's redirections in order. Returns the new sinks, the redirected input if any, and an error if a file
 * cannot be opened.
 */
export function applyRedirects(
  before: Sinks,
  redirects: readonly Redirect[],
  expand: (text: Text) => string,
  { directory, dialect, parameters }: Pick<ShellState, "directory" | "dialect" | "parameters">,
  files: ShellFiles,
): { readonly sinks: Sinks; readonly input: string | undefined; readonly problem: string | undefined } {
  let sinks = before
  let input: string | undefined
  let problem: string | undefined
  const put = (fd: number, sink: Sink): void =>
    void (sinks = fd === 2 ? { ...sinks, errors: sink } : { ...sinks, output: sink })
  for (const each of redirects) {
    if (each.type === "text") input = expand(each.text)
    else if (each.type === "same") put(each.fd, each.as === 2 ? sinks.errors : sinks.output)
    else {
      const named = expand(each.file)
      const path = absolute(directory, named)
      if (problem !== undefined) break
      if (each.type === "from") {
        input = path === "/dev/null" ? "" : files.read(path)
        if (input === undefined)
          problem = unreadable[dialect](named, files.isDirectory(path) ? "Is a directory" : "No such file or directory")
        continue
      }
      if (path === "/dev/stdout" || path === "/dev/stderr") {
        put(each.fd, path === "/dev/stdout" ? sinks.output : sinks.errors)
        continue
      }
      const exists = isSpecialFile(path) || (each.append && files.read(path) !== undefined)
      const refused = exists ? undefined : files.write(path, "")
      if (refused !== undefined) problem = unwritable[dialect](named, refused)
      // Opening the file has already truncated it if required, so all output is appended.
      put(each.fd, { type: "file", path, append: true })
    }
  }
  return { sinks, input, problem: problem && withShellPath(problem, parameters) }
}

/** A shell that was started by its path, such as /bin/sh, begins its messages with that path. */
const withShellPath = (message: string, [path = ""]: readonly string[]): string =>
  /\/(ba)?sh$/.test(path) ? path + message.slice(message.indexOf(":")) : message

const unreadable: Readonly<Record<Dialect, (name: string, why: string) => string>> = {
  sh: (name) => `sh: can't open ${name}: no such file`,
  bash: (name, why) => `bash: ${name}: ${why}`,
}
const unwritable: typeof unreadable = {
  sh: (name, why) => `sh: can't create ${name}: ${why}`,
  bash: (name, why) => `bash: ${name}: ${why === "nonexistent directory" ? "No such file or directory" : why}`,
}

/** Special files that refer to standard output or standard error. */
const outputs: Readonly<Record<string, 1 | 2>> = {
  "/dev/stdout": 1,
  "/dev/stderr": 2,
  "/dev/tty": 1,
  "/proc/self/fd/1": 1,
  "/proc/self/fd/2": 2,
}

const outputOfFirst = /^\/proc\/1\/fd\/([12])$/

const isSpecialFile = (path: string): boolean =>
  path === "/dev/null" || Object.hasOwn(outputs, path) || outputOfFirst.test(path)

/**
 * Writes text to a sink. Returns the frames, updated if the text was captured, any text for the shell's own output, and
 * any write error.
 */
export function deliver(
  { frames, dialect }: Pick<ShellState, "frames" | "dialect">,
  sink: Sink,
  text: string,
  files: ShellFiles,
): {
  readonly frames: readonly Frame[]
  readonly output: readonly OutputChunk[]
  readonly problem: string | undefined
} {
  const nothing = { frames, output: [], problem: undefined }
  if (text === "") return nothing
  switch (sink.type) {
    case "own":
      return { ...nothing, output: [{ fd: sink.fd, text }] }
    case "capture":
      return {
        ...nothing,
        frames: frames.map((frame) =>
          frame.type === "capture" && frame.slot === sink.slot
            ? { ...frame, text: checkedLength(frame.text + text) }
            : frame,
        ),
      }
    default: {
      if (sink.path === "/dev/null") return nothing
      const own = Object.hasOwn(outputs, sink.path) ? outputs[sink.path] : undefined
      if (own) return { ...nothing, output: [{ fd: own, text }] }
      const first = outputOfFirst.exec(sink.path)?.[1]
      if (first) return { ...nothing, output: [{ fd: first === "2" ? 2 : 1, text, first: true }] }
      const problem = files.write(sink.path, `${sink.append ? (files.read(sink.path) ?? "") : ""}${text}`)
      return problem === undefined ? nothing : { ...nothing, problem: unwritable[dialect](sink.path, problem) }
    }
  }
}

/**
 * The sinks of a background job. Output that a command substitution would capture goes to the shell's own output
 * instead, because the substitution does not wait for the job.
 */
export const detached = ({ output, errors }: Sinks): Sinks => ({
  output: output.type === "capture" ? { type: "own", fd: 1 } : output,
  errors: errors.type === "capture" ? { type: "own", fd: 2 } : errors,
})
