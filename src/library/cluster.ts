import { formatDuration } from "../core/base/duration.ts"
import { millis, minutes, plus, type Micros } from "../core/base/time.ts"
import { awaitSlices } from "../worker/history/await-slices.ts"
import { decodeLink, encodeLink } from "../worker/history/link.ts"
import { readTopology } from "../world/cluster/topology.ts"
import { differenceText, filteredCopy } from "../world/secrets/filtered-copy.ts"
import { quoted } from "../machine/shell/quote.ts"
import { checkOptions, checkType, copyAsJson, readDuration } from "./arguments.ts"
import { runCommand, type Command } from "./commands.ts"
import { checkOf } from "./conditions.ts"
import type * as Api from "./contract.ts"
import { invalid, OrreryError } from "./errors.ts"
import { endFault, injectFault, readFault } from "./faults.ts"
import { manifestText } from "./manifests.ts"
import { nextTask } from "./next-task.ts"
import { getObject, listObjects, watchObjects } from "./objects.ts"
import { curlCommand, responseOf } from "./requests.ts"
import { Simulation } from "./simulation.ts"
import { simulationHistory } from "./history.ts"

/** Longer than a Deployment's progress deadline, so that `kubectl rollout status` gives its own verdict. */
const commandTimeout = minutes(15)
/** Longer than it takes to replace the Pods of a dead node. */
const waitTimeout = minutes(10)
const checkInterval = millis(100)

export async function createCluster(options: Api.ClusterOptions = {}): Promise<Api.Cluster> {
  checkType("options", options, "object")
  const { download, ...fields } = options
  if (download !== undefined) checkType("options.download", download, "function")
  const topology = readTopology(copyAsJson("options", fields))
  if ("error" in topology)
    throw invalid(
      topology.error.replace(/^topology/, "options").replace(/(?<=^options\.\w+: unknown field.*)$/, ", download"),
    )
  return new Cluster(await Simulation.boot(topology), download)
}

/** Checks arguments when a call is made, and runs the calls in order. `contract.ts` documents them. */
class Cluster implements Api.Cluster {
  readonly #simulation: Simulation
  readonly #download: Api.ClusterOptions["download"]
  /** Settles when the latest call has. */
  #queue: Promise<unknown> = Promise.resolve()

  constructor(simulation: Simulation, download: Api.ClusterOptions["download"]) {
    this.#simulation = simulation
    this.#download = download
  }

  get now(): number {
    return this.#simulation.now / 1e6
  }

  async run(command: string, options: Api.RunOptions = {}): Promise<Api.CommandResult> {
    checkType("command", command, "string")
    checkOptions(options, { stdin: "string", node: "string", timeout: "duration" })
    const timeout = options.timeout === undefined ? commandTimeout : readDuration("timeout", options.timeout)
    return this.#run({ ...options, line: command, timeout, download: this.#download })
  }

  async apply(manifest: string | object, options: { readonly namespace?: string } = {}): Promise<Api.CommandResult> {
    checkOptions(options, { namespace: "string" })
    const flag = options.namespace === undefined ? "" : ` -n ${quoted([options.namespace])}`
    const result = await this.#run({
      line: `kubectl apply${flag} -f -`,
      stdin: manifestText(manifest),
      timeout: commandTimeout,
    })
    if (result.exitCode !== 0)
      throw new OrreryError("failed", `kubectl apply failed: ${result.stderr.trim()}`, { result })
    return result
  }

  async advance(duration: Api.Duration): Promise<void> {
    const time = readDuration("duration", duration)
    await this.#enqueue((simulation) => simulation.runUntil(plus(simulation.now, time)))
  }

  /** Each step takes its own turn in the queue, so that the condition and other callers can use the cluster. */
  async waitFor<T>(condition: string | (() => unknown), options: Api.WaitOptions = {}): Promise<T> {
    checkOptions(options, { timeout: "duration" })
    const timeout = options.timeout === undefined ? waitTimeout : readDuration("timeout", options.timeout)
    const check = checkOf(this.#simulation, condition)
    const end = await this.#enqueue(({ now }) => plus(now, timeout))
    for (;;) {
      const { value, explain } = await check()
      if (value) return value as T
      if (this.#simulation.now >= end) {
        const message = `not true within ${formatDuration(timeout)} of simulated time: ${String(condition).slice(0, 200)}`
        throw new OrreryError("timeout", `${message}\n${explain()}`)
      }
      await this.#enqueue((simulation) => simulation.runUntil(Math.min(end, simulation.now + checkInterval) as Micros))
    }
  }

  get<T>(kind: string, name: string, options: { readonly namespace?: string } = {}): T | undefined {
    checkOptions(options, { namespace: "string" })
    return getObject(this.#simulation, kind, name, options.namespace) as T | undefined
  }

  list<T>(kind: string, options: Api.ListOptions = {}): T[] {
    return listObjects(this.#simulation, kind, options) as T[]
  }

  watch<T>(kind: string, listener: (event: Api.WatchEvent<T>) => void, options: Api.ListOptions = {}): () => void {
    return watchObjects(this.#simulation, kind, listener as (event: Api.WatchEvent<unknown>) => void, options)
  }

  async request(url: string, options: Api.RequestOptions = {}): Promise<Api.HttpResponse> {
    return responseOf(url, await this.#run(curlCommand(url, options)))
  }

  async injectFault(fault: Api.Fault): Promise<Api.InjectedFault> {
    const checked = readFault(fault)
    return this.#enqueue((simulation) => injectFault(simulation, checked))
  }

  endFault(fault: Api.InjectedFault): Promise<void> {
    return this.#enqueue((simulation) => endFault(simulation, fault))
  }

  history(options: Api.HistoryOptions = {}): Api.ClusterHistory {
    return simulationHistory(this.#simulation, options)
  }

  fork(): Promise<Api.Cluster> {
    return this.#enqueue((simulation) => new Cluster(simulation.fork(), this.#download))
  }

  async link(site = "", options: Api.LinkOptions = {}): Promise<string> {
    checkType("site", site, "string")
    checkOptions(options, { keepSecrets: "boolean" })
    const [whole, live] = await this.#enqueue(({ saved, kernel }) => [saved, kernel] as const)
    const copy = options.keepSecrets ? undefined : await awaitSlices(filteredCopy(whole, { live }), nextTask)
    const link = await encodeLink({ saved: copy?.saved ?? whole, view: {} })
    if (!link.ok) throw new OrreryError("failed", `cannot make a link: ${link.error}`)
    // The page has limits of its own, such as the length of a recording.
    const opened = await decodeLink(link.value)
    if (!opened.ok) throw new OrreryError("failed", `cannot make a link that opens: ${opened.error}`)
    const difference = copy && differenceText(copy)
    if (difference)
      console.warn(`Orrery: the link ${difference}. To share the cluster as it is, pass { keepSecrets: true }.`)
    return `${site.replace(/#.*/s, "")}#${link.value}`
  }

  close(): Promise<void> {
    this.#simulation.close()
    return Promise.resolve()
  }

  #run(command: Command): Promise<Api.CommandResult> {
    return this.#enqueue((simulation) => runCommand(simulation, command))
  }

  #enqueue<T>(call: (simulation: Simulation) => T | Promise<T>): Promise<T> {
    const result = this.#queue.then(() => call(this.#simulation))
    this.#queue = result.catch(() => undefined)
    // A promise of its own, so that a failure that the caller ignores is reported as unhandled.
    return result.then((value) => value)
  }
}
