import { execFileSync, spawn } from "node:child_process"
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, dirname, join } from "node:path"
import { afterAll, beforeAll, describe, expect, test } from "vitest"
import { serve } from "./serve/serve.ts"
import { readTopology } from "../world/cluster/topology.ts"
import { expectKnownFailures } from "../dev/testing/known-failures.ts"
import { masked, readCalls, type CallResult, type Call } from "../dev/testing/kubectl-calls.ts"
import { runKubectl } from "./kubectl/run.ts"

const differingFile = new URL("kubectl-calls-differing.txt", import.meta.url)
/**
 * Events of the same second have no fixed order, so the real kubectl and Orrery's may print them differently for this
 * call. Only its exit code is compared.
 */
const unorderedCall = "events --for pod/solo"
const { files, calls } = readCalls(readFileSync(new URL("kubectl-calls.txt", import.meta.url), "utf8"))

/** `ORRERY_SHOW=logs` prints the differences for the calls that match. */
const shown = process.env["ORRERY_SHOW"]

/**
 * Finds a real kubectl of the version to compare with: ORRERY_KUBECTL, or the first on the PATH that reports that
 * version.
 */
function realKubectl(): string | undefined {
  const named = process.env["ORRERY_KUBECTL"]
  const candidates = named
    ? [named]
    : (process.env["PATH"] ?? "").split(delimiter).map((folder) => join(folder, "kubectl"))
  return candidates.find((path) => {
    try {
      return execFileSync(path, ["version", "--client"], {
        encoding: "utf8",
        stdio: ["ignore", "pipe", "ignore"],
      }).startsWith("Client Version: v1.36.")
    } catch {
      return false
    }
  })
}

/** The environment of one of the two kubectls: its own folder, home, namespace and Node. */
class Side {
  readonly #names: Readonly<Record<string, string>>
  readonly #variables: Readonly<Record<string, string>>
  readonly #folder: string

  constructor(root: string, side: "1" | "2", kubeconfig: string) {
    this.#folder = join(root, `folder-${side}`)
    const home = join(root, `home-${side}`)
    this.#names = { folder: this.#folder, home, ns: `shop-${side}`, node: `node-${side}` }
    mkdirSync(home)
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.#folder, path)), { recursive: true })
      writeFileSync(join(this.#folder, path), this.#substitute(text))
    }
    // Each side gets its own copy of the kubeconfig, which it may change, outside the default location.
    writeFileSync(join(home, "config"), kubeconfig)
    const editor = join(home, "editor")
    writeFileSync(editor, '#!/bin/sh\nsed -i s/blue/edited/ "$1"\n', { mode: 0o755 })
    this.#variables = {
      OS: process.env["OS"] ?? "",
      HOME: home,
      KUBECONFIG: join(home, "config"),
      KUBE_EDITOR: editor,
      // Add a missing directory to the PATH, so that `kubectl plugin list` differs between the two kubectls on every
      // machine. That call is listed as a known difference, and the test fails if a listed call gives the same output.
      PATH: [process.env["PATH"] ?? "", join(home, "missing")].join(delimiter),
    }
  }

  /** Calls Orrery's kubectl. */
  async orrery({ args, stdin }: Pick<Call, "args" | "stdin">): Promise<CallResult> {
    const output = { stdout: "", stderr: "" }
    const exit = await runKubectl(
      args.map((word) => this.#substitute(word)),
      {
        out: (text) => void (output.stdout += text),
        err: (text) => void (output.stderr += text),
        stdin: () => Promise.resolve(stdin),
        variables: this.#variables,
        folder: this.#folder,
      },
    )
    return this.#masked({ ...output, exit })
  }

  /** Calls the real kubectl. */
  async real(program: string, { args, stdin }: Pick<Call, "args" | "stdin">): Promise<CallResult> {
    const child = spawn(
      program,
      args.map((word) => this.#substitute(word)),
      { cwd: this.#folder, env: this.#variables, timeout: 90_000 },
    )
    const output = { stdout: "", stderr: "" }
    for (const stream of ["stdout", "stderr"] as const)
      child[stream].setEncoding("utf8").on("data", (text: string) => void (output[stream] += text))
    // Ignore write errors, which occur if the process exits without reading stdin.
    child.stdin.on("error", () => {}).end(stdin)
    const exit = await new Promise<number | null>((resolve) => child.on("close", resolve))
    return this.#masked({ ...output, exit })
  }

  #substitute(text: string): string {
    return text.replaceAll("@ns", this.#names["ns"] ?? "").replaceAll("@node", this.#names["node"] ?? "")
  }

  #masked({ stdout, stderr, exit }: CallResult): CallResult {
    return { stdout: masked(stdout, this.#names), stderr: masked(stderr, this.#names), exit }
  }
}

const program = realKubectl()

describe("the real kubectl 1.36 and orrery kubectl against one server", () => {
  if (program === undefined) {
    test.skip("needs kubectl 1.36: set ORRERY_KUBECTL or put it on the PATH", () => {})
    return
  }
  const root = mkdtempSync(join(tmpdir(), "kubectl-calls-"))
  const stop = new AbortController()
  let ended: Promise<void> | undefined
  // Set ORRERY_CALLS_KUBECONFIG to a kubeconfig to use your own server instead.
  let kubeconfig = process.env["ORRERY_CALLS_KUBECONFIG"]

  beforeAll(async () => {
    if (kubeconfig !== undefined) return
    const path = (kubeconfig = join(root, "served"))
    const topology = readTopology({ nodes: 3 })
    if ("error" in topology) throw new Error(topology.error)
    await new Promise<void>((ready, reject) => {
      ended = serve({ topology, port: 0, speed: 1, kubeconfig: path, ready: () => ready() }, stop.signal)
      ended.catch(reject)
    })
  })
  afterAll(async () => {
    stop.abort()
    await ended
    rmSync(root, { recursive: true })
  })

  test("give identical output after masking, except for exactly the calls that are listed as known differences", async () => {
    const text = readFileSync(kubeconfig ?? "", "utf8")
    const [real, ours] = [new Side(root, "1", text), new Side(root, "2", text)]
    for (const side of [real, ours]) {
      expect(await side.orrery({ args: ["create", "ns", "@ns"], stdin: "" })).toMatchObject({ stderr: "", exit: 0 })
      expect(
        await side.real(program, { args: ["config", "set-context", "--current", "--namespace=@ns"], stdin: "" }),
      ).toMatchObject({ exit: 0 })
    }
    const wrong: string[] = []
    for (const call of calls) {
      const [expected, got] = await Promise.all([real.real(program, call), ours.orrery(call)])
      if (JSON.stringify(expected) === JSON.stringify(got)) continue
      if (call.id === unorderedCall && expected.exit === got.exit) continue
      wrong.push(call.id)
      if (shown && call.id.match(shown))
        console.log(
          `## ${call.id}\n${got.stdout}ERR ${got.stderr}exit ${got.exit}\n---- the real one\n${expected.stdout}ERR ${expected.stderr}exit ${expected.exit}`,
        )
    }
    console.log(`${calls.length - wrong.length} of ${calls.length} calls agree`)
    expect(calls.map(({ id }) => id)).toContain(unorderedCall)
    expectKnownFailures(differingFile, wrong)
  }, 1_800_000)
})
