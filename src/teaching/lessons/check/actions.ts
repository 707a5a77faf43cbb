import { parseDuration } from "../../../core/base/duration.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import { readScenario } from "../../../world/scenarios/script/scenario.ts"
import type { Files, Problem } from "../contract.ts"

/** One line of a script that plays the learner when a lesson is checked, such as solve.txt or wrong-too-many.txt. */
export type Action = { readonly line: number; readonly text: string } & (
  | { readonly type: "command"; readonly command: string; readonly host?: string }
  | { readonly type: "follow"; readonly until: string | undefined }
  | { readonly type: "wait" }
  | { readonly type: "attack" }
  | { readonly type: "repair" }
  | { readonly type: "apply"; readonly manifest: string }
  | { readonly type: "answer"; readonly id: string; readonly choice: string }
  | { readonly type: "run"; readonly time: Micros }
  | { readonly type: "until"; readonly expression: string }
  | { readonly type: "rewind"; readonly mark: string }
  | {
      readonly type: "machine"
      readonly action: "crash" | "restart" | "hang" | "resume" | "kill" | "stop" | "start"
      readonly host: string
      readonly process: string
    }
  | { readonly type: "fault"; readonly fault: JsonObject }
  | { readonly type: "expect"; readonly message: string }
)

type ActionParser = (rest: string, files: Files) => object | { readonly error: string }

const needs = (what: string): { readonly error: string } => ({ error: `needs ${what}` })

/**
 * Converts the argument of a `fault` line to a fault target. "app=web" is a label selector and "zone-b" a zone.
 * Anything else is a name.
 */
function targetOf(word: string): JsonObject {
  if (word === "") return {}
  return word.includes("=") ? { selector: word } : /^zone-[a-z]$/.test(word) ? { zones: [word] } : { names: [word] }
}

/** The parser of each keyword that a line may begin with. */
const parsers: Readonly<Record<string, ActionParser>> = {
  $: (command) => (command === "" ? needs("a command") : { type: "command", command }),
  apply: (file, files) =>
    Object.hasOwn(files, file)
      ? { type: "apply", manifest: files[file] }
      : { error: `there is no file ${file} in the lesson's folder` },
  follow: (rest) => {
    const until = /^until\s+(\S+)$/.exec(rest)?.[1]
    return rest === "" || until ? { type: "follow", until } : needs("nothing more, or until and a goal")
  },
  wait: (rest) => (rest === "" ? { type: "wait" } : { error: "takes no arguments; to wait for a time, write run 30s" }),
  attack: (rest) => (rest === "" ? { type: "attack" } : { error: "takes no arguments" }),
  repair: (rest) => (rest === "" ? { type: "repair" } : { error: "takes no arguments" }),
  answer: (rest) => {
    const [id = "", choice = ""] = rest.split(/\s+/)
    return choice === "" ? needs("a prediction and an answer") : { type: "answer", id, choice }
  },
  run: (rest) => {
    if (rest.startsWith("until ")) return { type: "until", expression: rest.slice(6).trim() }
    const time = parseDuration(rest)
    return time === undefined || time <= 0
      ? needs("a time such as 30s, or until and an expression")
      : { type: "run", time }
  },
  rewind: (mark) => (mark === "" ? needs("a mark") : { type: "rewind", mark }),
  fault(rest) {
    const [kind = "", target = ""] = rest.split(/\s+/)
    const fault = { kind, target: targetOf(target) }
    const read = readScenario({ timeline: [{ name: "fault", at: "0s", fault }] })
    return "play" in read
      ? { type: "fault", fault }
      : { error: read.problems.map(({ path, message }) => `its ${path.split(".").at(-1)} ${message}`).join("; ") }
  },
  "expect-message": (message) => (message === "" ? needs("the expected feedback") : { type: "expect", message }),
  ...Object.fromEntries(
    ["crash", "restart", "hang", "resume", "kill", "stop", "start"].map((action): [string, ActionParser] => [
      action,
      (part) => {
        const [host = "", process = ""] = part.split("/")
        const isOfHosts = action === "crash" || action === "restart"
        if (host === "" || (isOfHosts && process !== "")) return needs("a machine: node-2")
        return !isOfHosts && process === "" && action !== "hang" && action !== "resume"
          ? needs("a process on a machine: control-plane/kube-scheduler")
          : { type: "machine", action, host, process }
      },
    ]),
  ),
}

/** The lines of an attempt before and after `repair`. Only the literal learner plays the latter. */
export function splitAtRepair(
  actions: readonly Action[],
): readonly [attempt: readonly Action[], repair: readonly Action[]] {
  const index = actions.findIndex(({ type }) => type === "repair")
  return index < 0 ? [actions, []] : [actions.slice(0, index), actions.slice(index + 1)]
}

/** Parses a learner script into actions and problems. Empty lines and lines that begin with # are skipped. */
export function readActions(
  files: Files,
  file: string,
): { readonly actions: readonly Action[]; readonly problems: readonly Problem[] } {
  const problems: Problem[] = []
  const actions = (files[file] ?? "").split("\n").flatMap((content, i): Action[] => {
    const text = content.trim()
    if (text === "" || text.startsWith("#")) return []
    const [, word = "", rest = ""] = /^(\S+)\s*(.*)$/.exec(text) ?? []
    if (/^[\w-]+\$$/.test(word)) return [{ line: i + 1, text, type: "command", command: rest, host: word.slice(0, -1) }]
    const read = Object.hasOwn(parsers, word)
      ? parsers[word]?.(rest.trim(), files)
      : { error: `unknown action ${word}; expected one of ${Object.keys(parsers).join(", ")}` }
    if (read && !("error" in read)) return [{ line: i + 1, text, ...read } as Action]
    problems.push({ file, line: i + 1, field: "", message: String(read?.error) })
    return []
  })
  return { actions, problems }
}
