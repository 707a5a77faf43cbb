// No program ignores an option in silence. This walks the programs of the laptop, the nodes and the images.
import { readFileSync } from "node:fs"
import { beforeAll, describe, expect, it, vi } from "vitest"
import { laptop } from "../../src/commands/laptop/laptop.ts"
import { createCluster } from "../../src/library/cluster.ts"
import type { Cluster } from "../../src/library/contract.ts"
import { images } from "../../src/machine/containers/images/catalogue.ts"
import { extraCommands, systemCommands } from "../../src/machine/containers/programs/commands/system.ts"
import { tools } from "../../src/machine/containers/programs/tools/index.ts"
import { programNames } from "../../src/machine/terminal/commands/index.ts"
import { nodeMachine } from "../../src/world/cluster/node-machine.ts"
import { observe, type Observed } from "./spies.ts"
import type { Image } from "../../src/machine/containers/images/image.ts"

vi.mock("../../src/machine/options/getopt.ts", async (original) =>
  (await import("./spies.ts")).spyOnGetopt(await original()),
)
vi.mock("../../src/machine/options/scan-flags.ts", async (original) =>
  (await import("./spies.ts")).spyOnFlags(await original()),
)

const unknownOption = "--zzz"
/** The real ones take it as an operand too, or ignore all arguments. */
const withoutOptions = "break continue echo eval exit expr false getopts let return shift test true yes".split(" ")

/** These fail first for want of a package or a privilege. */
const unavailable = /not installed|command not found|must be root|cannot be run as root/

const containerPrograms = Object.keys({ ...systemCommands, ...extraCommands, ...tools })
const toolsPerImage = 20
/** Images that together have every program. */
const toolboxes = Array.from({ length: Math.ceil(containerPrograms.length / toolsPerImage) }, (_, index) => ({
  name: `example.test/toolbox:${index}`,
  from: "busybox:1.37",
  tools: containerPrograms.slice(index * toolsPerImage, (index + 1) * toolsPerImage),
}))
const registries: Readonly<Record<string, readonly string[]>> = {
  laptop: programNames(laptop),
  "control-plane": programNames(nodeMachine),
  ...Object.fromEntries(toolboxes.map((image) => [image.name, image.tools])),
}

const sections = readFileSync(new URL("calls.txt", import.meta.url), "utf8")
  .split(/^\[/m)
  .slice(1)
  .map((section) => {
    const [heading = "", ...lines] = section.split("\n").filter((line) => /^[^#]/.test(line))
    return {
      place: heading.slice(0, -1),
      preparation: lines.flatMap((line) => (line.startsWith("!") ? line.slice(1) : [])),
      calls: lines.flatMap((line) => (line.startsWith("!") ? [] : line.split(" ;; "))),
    }
  })

const programOf = (call: string): string => call.replace(/ .*/, "")

const toolboxSections: typeof sections = toolboxes.map(({ name }) => ({
  place: name,
  preparation: [`kubectl run p --image=${name} -- sleep 3600; sleep 20`],
  calls: [],
}))

let fresh: Cluster

beforeAll(async () => {
  fresh = await createCluster({ nodes: 1, images: toolboxes })
})

describe.each([...sections, ...toolboxSections])("in $place", ({ place, preparation, calls }) => {
  const isImage = place.includes(":")
  const where = isImage || place === "laptop" ? {} : { node: place }
  let cluster: Cluster

  beforeAll(async () => {
    cluster = await fresh.fork()
    for (const line of preparation) await cluster.run(line, where)
  })

  async function run(call: string, option: string): Promise<Observed & { works: boolean; text: string }> {
    const copy = await cluster.fork()
    const line = (isImage ? "kubectl exec p -- " : "") + call.replace("^", option)
    const observed = observe()
    const { exitCode, stdout, stderr } = await copy
      .run(line, { ...where, timeout: "60s" })
      .catch((error: Error) => ({ exitCode: 1, stdout: "", stderr: error.name }))
    await copy.close()
    return { ...observed, works: exitCode === 0, text: stderr + stdout }
  }

  /** The options that a program accepts, and reads in none of its calls. */
  async function unreadOptions(own: readonly string[]): Promise<readonly string[]> {
    const read = new Set(["help"])
    const accepted = new Map<string, string>()
    for (const call of own) {
      const plain = await run(call, "")
      if (!plain.works) return [`${call} fails: ${plain.text}`]
      for (const name of plain.read) read.add(name)
    }
    for (const call of own)
      for (const { name, usage } of (await run(call, unknownOption)).declared) {
        const tried = read.has(name) ? undefined : await run(call, usage)
        if (tried?.read.has(name)) read.add(name)
        else if (tried?.works) accepted.set(name, call.replace("^", `[${usage}]`))
      }
    return [...accepted].flatMap(([name, line]) => (read.has(name) ? [] : line))
  }

  it("every program refuses or reports an option that it does not declare", async () => {
    const exempt = [...withoutOptions, ...calls.map(programOf)]
    const others = (registries[place] ?? []).filter((name) => !exempt.includes(name))
    const silent: string[] = []
    for (const call of [...calls, ...others.map((name) => `${name} ^`)]) {
      const { works, text } = await run(call, unknownOption)
      const isReported = works
        ? /^(?=.*zzz).*not simulated/m.test(text)
        : /zzz|simulated/.test(text) || unavailable.test(text)
      // A call from calls.txt works without the option, so its failure is a refusal.
      if (!isReported && (works || !calls.includes(call))) silent.push(`${call}: ${text.slice(0, 100)}`)
    }
    expect(silent).toEqual([])
  })

  if (calls.length === 0) return

  it("every program reads the options that it declares as implemented @slow", async () => {
    const faults: string[] = []
    for (const program of new Set(calls.map(programOf)))
      faults.push(...(await unreadOptions(calls.filter((call) => programOf(call) === program))))
    expect(faults).toEqual([])
  })
})

/** A script gets its options as arguments, and is not a program of the simulator. */
function runsProgram({ entrypoint, cmd, files }: Image): boolean {
  const [file, first] = [...entrypoint, ...cmd]
  return file !== undefined && first !== "-c" && !files?.[file]?.startsWith("#!")
}

it("the main process of every image reports an option that it does not declare @long", async () => {
  const cluster = await createCluster({ nodes: 3 })
  const runnable = images.filter(
    (image) => runsProgram(image) && images.find(({ repository }) => repository === image.repository) === image,
  )
  const env = ["POSTGRES_PASSWORD", "MYSQL_ROOT_PASSWORD"].map((name) => ({ name, value: "a" }))
  await cluster.apply(
    runnable.map(({ repository, entrypoint, cmd }, index) => {
      const image = `${repository}@sha256:${"0".repeat(64)}`
      const containers = [{ name: "main", image, env, command: [...entrypoint, ...cmd, unknownOption] }]
      return {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: `p${index}` },
        spec: { restartPolicy: "Never", containers },
      }
    }),
  )
  await cluster.advance("5m")
  const silent: string[] = []
  for (const [index, { repository }] of runnable.entries()) {
    const { stdout, stderr } = await cluster.run(`kubectl logs p${index}`)
    if (!/zzz|this use of the program is not simulated|^Usage:|: only .* is simulated/.test(stdout))
      silent.push(`${repository}: ${(stderr + stdout).slice(0, 100)}`)
  }
  expect(silent).toEqual([])
})
