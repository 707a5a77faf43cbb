import { splitWords } from "../../commands/kubectl/words.ts"

/**
 * A kubectl call that both the real kubectl and Orrery's run. Its ID is the command line, plus a number if that line is
 * repeated.
 */
export interface Call {
  readonly id: string
  readonly args: readonly string[]
  readonly stdin: string
}

/** A script of calls, and the files in their working directory. */
export interface Calls {
  readonly files: Readonly<Record<string, string>>
  readonly calls: readonly Call[]
}

/** A call's output and exit code. */
export interface CallResult {
  readonly stdout: string
  readonly stderr: string
  readonly exit: number | null
}

/**
 * Parses a script. "$ line" is a call, "$ line <END" reads the lines up to END as standard input, "== path" begins a
 * file, and "# " begins a comment.
 */
export function readCalls(text: string): Calls {
  const files: Record<string, string> = {}
  const calls: Call[] = []
  const times = new Map<string, number>()
  const lines = text.split("\n")
  let path: string | undefined
  for (let line = lines.shift(); line !== undefined; line = lines.shift()) {
    if (line.startsWith("== ")) files[(path = line.slice(3))] = ""
    else if (line === "$" || line.startsWith("$ ")) {
      const [, command = "", end] = /^\$ ?(.*?)(?: <(\w+))?$/.exec(line) ?? []
      const time = (times.get(command) ?? 0) + 1
      times.set(command, time)
      const name = command === "" ? "kubectl" : command
      calls.push({
        id: time === 1 ? name : `${name} (${time})`,
        args: splitWords(command) ?? [],
        stdin: end === undefined ? "" : linesUpTo(lines, end),
      })
      path = undefined
    } else if (/^#( |$)/.test(line)) path = undefined
    else if (path !== undefined) files[path] += `${line}\n`
  }
  return { files, calls }
}

function linesUpTo(lines: string[], end: string): string {
  const taken = lines.splice(0, lines.indexOf(end) + 1)
  return taken
    .slice(0, -1)
    .map((line) => `${line}\n`)
    .join("")
}

/** Patterns for output that differs between the two kubectls' environments or over time, and their placeholders. */
const masks: readonly (readonly [RegExp, string])[] = [
  // Only Orrery's kubectl warns about fields that are not simulated. That difference is intended.
  [/^Warning: \S+: not simulated: .*\n/gm, ""],
  [/^Not Simulated:\n(?: .*\n)+/gm, ""],
  // The number of these lines depends on timing.
  [/^Waiting for deployment .*\n/gm, ""],
  [/\b[EWI]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ /g, "<log> "],
  [/[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g, "<uid>"],
  [/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, "<time>"],
  [/[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, "<date>"],
  [/(resourceVersion"?: |^ResourceVersion:\s+)"?\d+"?/gm, "$1<version>"],
  [/(\bResource Version: +)\d+|(\\"resourceVersion\\":\\")\d+/g, "$1$2<version>"],
  // The timestamps of the temporary files in `kubectl diff` output, which Orrery's kubectl need not match.
  [/\t\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ \+0000/g, ""],
  [/\/tmp\/(LIVE|MERGED)-\d+/g, "/tmp/$1-<random>"],
  [/\b(?:shop-[12]|node-\d)\b|<(?:node|ns)>/g, "<own>"],
  [/\bzone-[a-z]\b/g, "<zone>"],
  [/\b(kindnet|kube-proxy)-\w{5}\b/g, "$1-<random>"],
  [/\b\d+ms\b/g, "<millis>"],
  [/\bkube-api-access-\w{5}\b/g, "kube-api-access-<random>"],
  [/\bcontainerd:\/\/[0-9a-f]{64}/g, "containerd://<id>"],
  [/\b10\.\d+\.\d+\.\d+\b/g, "<ip>"],
  [/:3[0-2]\d{3}\b/g, ":<port>"],
  [/-[bcdfghjklmnpqrstvwxz2456789]{6,10}-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, "-<hash>-<random>"],
  [/(-|pod-template-hash[=:] ?)"?[bcdfghjklmnpqrstvwxz2456789]{8,10}\b"?/g, "$1<hash>"],
  [/\b(web\d?|made)-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, "$1-<random>"],
  [/\.[0-9a-f]{16}\b/g, ".<event>"],
  [/(?<=[\s(]|^)(?:\d+[smhdy]){1,2}(?=[\s,)]|$)/gm, "<age>"],
]

/**
 * Replaces the values that are specific to one kubectl's environment (`sideNames`) or to one run with placeholders. It
 * also normalizes column widths if those values affect them.
 */
export function masked(text: string, sideNames: Readonly<Record<string, string>>): string {
  const named = Object.entries(sideNames).reduce((all, [name, value]) => all.replaceAll(value, `<${name}>`), text)
  const whole = masks.reduce((all, [what, name]) => all.replace(what, name), named)
  return /<(age|ip|port|hash|random)>/.test(whole) ? whole.replaceAll(/ {2,}/g, "   ") : whole
}
