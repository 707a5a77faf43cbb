import { spawn, type ChildProcess } from "node:child_process"
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { createServer, type AddressInfo } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, beforeEach, expect, it, vi } from "vitest"
import { runKubectl } from "../kubectl/run.ts"
import { serveCommand } from "./serve.ts"

const folder = mkdtempSync(join(tmpdir(), "serve-"))
afterAll(() => rmSync(folder, { recursive: true }))

const orrery = fileURLToPath(new URL("../orrery.js", import.meta.url))
const root = fileURLToPath(new URL("../../..", import.meta.url))
const kubeconfig = join(folder, "kubeconfig")

/** Starts `orrery serve` in a child process. */
function start(
  args: readonly string[],
  [program, ...before]: readonly [string, ...string[]] = [process.execPath, orrery],
): {
  readonly child: ChildProcess
  readonly said: () => string
  readonly ready: Promise<void>
  readonly ended: Promise<number | string>
} {
  const child = spawn(program, [...before, "serve", "--kubeconfig", kubeconfig, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
    cwd: root,
  })
  let text = ""
  const ended = new Promise<number | string>((resolve) =>
    child.on("close", (code, signal) => resolve(code ?? signal ?? "")),
  )
  const ready = new Promise<void>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (piece: string) => {
        text += piece
        if (text.includes("serving at")) resolve()
      })
    }
    void ended.then((code) => reject(new Error(`ended with ${code}: ${text}`)))
  })
  ready.catch(() => {})
  return { child, said: () => text, ready, ended }
}

const bare = ["--port", "0", "--nodes", "0", "--without", "scheduler,controllers"]

// On Windows, `kill` ends a process without running its handlers.
const itWithSignals = it.skipIf(process.platform === "win32")

itWithSignals.each([
  ["SIGTERM", 0, [process.execPath, orrery]],
  ["SIGINT", 130, [process.execPath, orrery]],
] as const)(
  "prints one line when it is ready and ends quietly on %s with %i (needs POSIX signals) @slow",
  async (signal, code, program) => {
    const { child, said: output, ready, ended } = start(bare, program)
    await ready
    expect(readFileSync(kubeconfig, "utf8")).toContain("token: admin-token")
    child.kill(signal)
    expect(await ended).toBe(code)
    expect(output()).toMatch(
      new RegExp(`^orrery: serving at https://127\\.0\\.0\\.1:\\d+ with KUBECONFIG=${kubeconfig}\n$`),
    )
    expect(existsSync(kubeconfig)).toBe(false)
  },
)

it("accepts only the token in its kubeconfig with --token random @slow", async () => {
  const { child, ready, ended } = start([...bare, "--token", "random"])
  const kubectl = async (line: string): Promise<string> => {
    let output = ""
    const out = (text: string): void => void (output += text)
    const variables = { OS: process.env["OS"] ?? "", HOME: folder, KUBECONFIG: kubeconfig }
    await runKubectl(line.split(" "), { out, err: out, stdin: () => Promise.resolve(""), variables, folder })
    return output
  }
  try {
    await ready
    expect(readFileSync(kubeconfig, "utf8")).toMatch(/token: [\da-f]{64}\n/)
    expect(await kubectl("get namespace default -o name")).toBe("namespace/default\n")
    expect(await kubectl("get namespace default --token admin-token")).toContain("Unauthorized")
    await kubectl("config set-credentials anonymous")
    expect(await kubectl("get namespace default --user anonymous")).toContain("Forbidden")
  } finally {
    child.kill()
    await ended
    rmSync(kubeconfig, { force: true })
  }
})

it("reports that its port is in use @slow", async () => {
  const other = createServer()
  await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve))
  const { port } = other.address() as AddressInfo
  const { said: output, ended } = start(["--port", String(port)])
  expect(await ended).toBe(1)
  expect(output()).toBe(
    `orrery serve: port ${port} is already in use. Choose another with --port, or --port 0 for any free port.\n`,
  )
  other.close()
})

const errors = vi.spyOn(console, "error").mockImplementation(() => {})
beforeEach(() => {
  errors.mockClear()
})

it.each([
  [["--port", "x"], '--port: must be a whole number from 0 to 65535, not "x"'],
  [["--port", "65536"], '--port: must be a whole number from 0 to 65535, not "65536"'],
  [["--nodes", "-1"], undefined],
  [["--control-planes", "6"], '--control-planes: must be a whole number from 0 to 5, not "6"'],
  [["--nodes", "5001"], '--nodes: must be a whole number from 0 to 5000, not "5001"'],
  [["--seed", "1.5"], '--seed: must be a whole number from 0 to 2147483647, not "1.5"'],
  [["--speed", "0"], '--speed: must be max or a number from 0.001 to 1000, not "0"'],
  [["--speed", "fast"], '--speed: must be max or a number from 0.001 to 1000, not "fast"'],
  [
    ["--without", "etcd"],
    '--without: must be a comma-separated list of scheduler, controllers, kubelets, addons, not "etcd"',
  ],
  [["--bind", "0.0.0.0"], undefined],
  [["--token", ""], '--token: must be "random" or printable ASCII characters without spaces'],
  [["--ui-port", "8080"], "--ui-port: can only be used with --ui"],
  [["--ui", "--ui-port", "x"], '--ui-port: must be a whole number from 0 to 65535, not "x"'],
  [["--ui", "--ui-port", "6443"], "--ui-port: must differ from --port"],
  [["now"], undefined],
])("refuses %j", async (args, problem) => {
  expect(await serveCommand.run(args)).toBe(2)
  expect(errors).toHaveBeenCalledExactlyOnceWith(
    problem === undefined ? expect.stringContaining(String(args[0])) : `orrery serve: ${problem}`,
  )
})

it("documents its flags in --help @slow", async () => {
  const { said: output, ended } = start(["--help"])
  expect(await ended).toBe(0)
  expect(output()).toMatch(/Usage: orrery serve[^]*--without PARTS +Leave out some of scheduler,/)
})

it("reports that the kubeconfig's directory does not exist", async () => {
  expect(await serveCommand.run(["--kubeconfig", join(folder, "none", "kubeconfig")])).toBe(2)
  expect(errors).toHaveBeenCalledExactlyOnceWith(
    `orrery serve: cannot write the kubeconfig: the directory ${join(folder, "none")} does not exist`,
  )
})

it("overwrites only a kubeconfig that it wrote itself", async () => {
  const file = join(folder, "mine")
  writeFileSync(file, "apiVersion: v1\n")
  expect(await serveCommand.run(["--kubeconfig", file])).toBe(2)
  expect(errors).toHaveBeenCalledExactlyOnceWith(
    `orrery serve: ${file} exists and was not written by orrery serve. Choose another file with --kubeconfig.`,
  )
})

itWithSignals("stops and cleans up when its npm process is terminated (needs POSIX signals) @slow", async () => {
  const { child, ready, ended } = start(bare, ["npm", "run", "--silent", "orrery", "--"])
  await ready
  child.kill("SIGTERM")
  await ended
  expect(existsSync(kubeconfig)).toBe(false)
})
