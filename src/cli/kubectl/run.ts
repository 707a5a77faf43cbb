import { instant } from "../../base/instant.ts"
import { unreachable } from "../../base/assert.ts"
import type { KubectlAsk } from "../../command-kit/asks.ts"
import { kubectl } from "../../kubectl/kubectl.ts"
import type { KernelAsk } from "../../sim/flows.ts"
import { isUrl } from "../../terminal/asks.ts"
import { edit } from "./editor.ts"
import { keepFile, readExactFileAt, readFileAt, readFolderAt, readUrl } from "./files.ts"
import { homeDirectory } from "./home.ts"
import { recall, remember } from "./memory.ts"
import { Transport } from "./transport.ts"

/** kubectl's access to the machine that it runs on. */
export interface Surroundings {
  out(text: string): void
  complain(text: string): void
  /** Reads all of standard input. */
  stdin(): Promise<string>
  readonly variables: Readonly<Record<string, string | undefined>>
  /** The working directory. */
  readonly folder: string
}

/** Runs one kubectl command with real files and a real network. Returns its exit code. */
export async function runKubectl(
  argv: readonly string[],
  around: Surroundings,
  transport = new Transport(),
): Promise<number> {
  const stdin = readsStdin(argv) ? { stdin: await around.stdin() } : {}
  const flow = kubectl({ argv, ...stdin })
  try {
    let step = flow.next()
    while (!step.done) step = flow.next(await answerTo(step.value, around, transport))
    return step.value
  } finally {
    transport.close()
  }
}

/** Runs commands concurrently. The first failure ends the others. */
async function runTogether(commands: readonly (readonly string[])[], around: Surroundings): Promise<number> {
  const parts = commands.map((argv) => ({ argv, transport: new Transport() }))
  const codes = parts.map(async ({ argv, transport }) => {
    const code = await runKubectl(argv, around, transport)
    if (code !== 0) for (const part of parts) part.transport.close()
    return code
  })
  return (await Promise.all(codes)).find((code) => code !== 0) ?? 0
}

/** Whether the arguments include `-f -` or an equivalent. Other commands must not wait for standard input. */
const readsStdin = (argv: readonly string[]): boolean =>
  argv.some((word) => /^(-|-f=?-|--(filename|env-file|from-file)=-)$/.test(word))

async function answerTo(ask: KubectlAsk | KernelAsk, around: Surroundings, transport: Transport): Promise<unknown> {
  switch (ask.type) {
    case "http":
      return await transport.call(ask.request)
    case "watch":
      return await transport.open(ask.request)
    case "next":
      return await transport.next(ask.withinMicros / 1_000)
    case "unwatch":
      return transport.drop()
    case "out":
      return ask.stream === "stdout" ? around.out(ask.text) : around.complain(ask.text)
    // The result of each document is already in the printed output.
    case "document":
      return null
    case "instant":
      return instant(Date.now() * 1_000)
    case "file":
      if (ask.exact) return readExactFileAt(around.folder, ask.path)
      return isUrl(ask.path) ? await readUrl(ask.path) : readFileAt(around.folder, ask.path)
    case "folder":
      return readFolderAt(around.folder, ask.path)
    case "keep":
      return keepFile(around.folder, ask.path, ask.text)
    case "variable":
      if (ask.name === "HOME") return homeDirectory(around.variables)
      if (ask.name === "PWD") return around.folder
      return around.variables[ask.name] ?? null
    case "recall":
      return recall(around.variables, ask.key)
    case "remember":
      return remember(around.variables, ask.key, ask.value)
    case "together":
      return await runTogether(ask.commands, around)
    case "edit":
      return await edit(around.variables, ask.name, ask.text)
    // Bidirectional streams need SPDY or WebSockets, which this transport does not implement, so none is ever open.
    case "upload":
    case "send":
    case "listen":
    case "reply":
      return null
    case "sleep":
      return await new Promise((resolve) => setTimeout(resolve, ask.micros / 1_000, null))
    case "now":
      return Math.round(performance.now() * 1_000)
    case "draw":
      return Math.floor(Math.random() * ask.below)
    default:
      return unreachable(ask)
  }
}
