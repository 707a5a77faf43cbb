import { unreachable } from "../base/assert.ts"
import type { Instant } from "../base/instant.ts"
import type { Status } from "../api/meta.ts"
import type { Json } from "../base/json.ts"
import type { KernelAsk } from "../sim/flows.ts"
import type { FileAsk, FileProblem, KubectlAsk, Outcome, Request } from "../command-kit/asks.ts"
import { compiledTypes } from "./discovery.ts"
import { kubectl, type KubectlArgs } from "./kubectl.ts"
import { kubeconfigOf } from "./kubeconfig-text.ts"

/** The complete output of a command. */
export interface Said {
  readonly stdout: string
  readonly stderr: string
  readonly exit: number
  /** The result for each document of standard input. */
  readonly documents: readonly { readonly index: number; readonly status: Status | null }[]
}

/**
 * The arguments and environment of a call: the files in the working directory by path, the kubeconfig, and the editor.
 * The server is assumed to serve the compiled-in types; discovery requests are sent only with `usesDiscovery`.
 */
export type Situation = KubectlArgs & {
  readonly files?: Readonly<Record<string, string>>
  readonly kubeconfig?: string
  readonly keepKubeconfig?: (text: string) => void
  readonly edit?: (text: string) => string
  readonly asksForTypes?: boolean
}

const home = "/home/learner"
const kubeconfigPath = `${home}/.kube/config`
const usual = JSON.stringify(kubeconfigOf("https://localhost:6443", "admin-token"))

/**
 * Runs a command against a synchronous request handler, such as a snapshot, a recording or a test. Watches are not
 * supported, so commands that would wait return immediately.
 */
export function runAgainst(
  { files = {}, kubeconfig = usual, keepKubeconfig, edit, asksForTypes = false, ...args }: Situation,
  answer: (request: Request) => Outcome,
  now: Instant,
): Said {
  const said = { stdout: "", stderr: "" }
  const documents: { readonly index: number; readonly status: Status | null }[] = []
  const flow = kubectl(args)
  const reply = (ask: KubectlAsk | KernelAsk): unknown => {
    switch (ask.type) {
      case "http":
        return answer(ask.request)
      case "out":
        said[ask.stream] += ask.text
        return null
      case "document":
        documents.push({ index: ask.index, status: ask.status })
        return null
      case "instant":
        return now
      case "watch":
        // Pass exec and attach requests on, so that the server itself rejects them.
        return ask.request.headers["upgrade"] === undefined
          ? { status: 405, headers: {}, body: "this view of the cluster is read-only" }
          : answer(ask.request)
      case "next":
        return "over"
      case "now":
      case "draw":
        return 0
      case "variable":
        return ask.name === "HOME" ? home : null
      case "together":
        said.stderr += "error: streaming is not available in a read-only view\n"
        return 1
      case "sleep":
      case "unwatch":
      case "upload":
      case "send":
      case "listen":
      case "reply":
      case "remember":
        return null
      case "recall":
        return asksForTypes ? null : (compiledTypes.all as unknown as Json)
      case "edit":
        return edit?.(ask.text) ?? null
      case "file":
      case "folder":
      case "keep":
        if (ask.type === "keep" && ask.path === kubeconfigPath && keepKubeconfig)
          return keepKubeconfig(ask.text) ?? null
        return ask.type === "file" && ask.path === kubeconfigPath ? kubeconfig : answerOf(files, ask)
      default:
        return unreachable(ask)
    }
  }
  let step = flow.next()
  while (!step.done) step = flow.next(reply(step.value))
  return { ...said, exit: step.value, documents }
}

/** Handles file effects on a read-only file system. */
function answerOf(files: Readonly<Record<string, string>>, ask: FileAsk): string | readonly string[] | FileProblem {
  const missing: FileProblem = { problem: "no such file or directory" }
  if (ask.type === "keep") return { problem: "read-only file system" }
  if (ask.type === "file") return (Object.hasOwn(files, ask.path) ? files[ask.path] : undefined) ?? missing
  const folder = `${ask.path.replace(/\/$/, "")}/`
  const names = Object.keys(files).flatMap((path) =>
    path.startsWith(folder) ? [path.slice(folder.length).replace(/\/.*/, "/")] : [],
  )
  return names.length > 0 ? [...new Set(names)].toSorted() : missing
}
