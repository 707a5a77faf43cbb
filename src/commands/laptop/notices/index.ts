// Tells the user what Orrery will assume about the objects that kubectl or Helm has just written. Only the laptop can:
// the API server does not know which images were built or pushed. Each line starts with "Orrery:", unlike Kubernetes' own.
import type { KernelRequest } from "../../../core/sim/flows.ts"
import { gatewayControllerPath } from "../../../core/base/addons.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { printError, readFile, type Effect, type Outcome, type Request } from "../../../machine/terminal/effects.ts"
import type { CallProgram } from "../../../machine/terminal/machine.ts"
import type { NetworkEffect, NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { addonNotices } from "./addons.ts"
import { imageNotices } from "./images.ts"
import { missingKindNotices } from "./kinds.on-demand.ts"
import { missingKind } from "./kinds.ts"
import { endpointNotices, metricNotices } from "./metrics.ts"
import { nginxNotices } from "./nginx.ts"
import { customResourceNotices, operatorNotices } from "./operators.ts"
import { listingNotices, rememberStandIns, usageNotices } from "./stand-in-results.ts"
import { standInNotices, type WrittenContainer } from "./stand-ins.ts"
import type { Written } from "./written.ts"

function writtenBy(request: Request, outcome: Outcome): Written | undefined {
  const isWrite = ["POST", "PUT", "PATCH"].includes(request.method) && !request.path.includes("dryRun=")
  if (!isWrite || "error" in outcome || outcome.status >= 300 || !isObject(outcome.body)) return undefined
  return { request, object: outcome.body, isNew: outcome.status === 201 }
}

class Notifier {
  readonly #printed = new Set<string>()
  readonly #unchecked: Written[] = []
  readonly #objects: JsonObject[] = []
  /** The stand-in image of each workload that has one. */
  readonly #standIns = new Map<JsonObject, string>()

  add(written: Written | undefined): void {
    if (written) this.#unchecked.push(written)
  }

  *print(notices: readonly string[]): NetworkRun<void> {
    for (const notice of notices) {
      if (!this.#printed.has(notice)) yield* printError(`Orrery: ${notice}\n`)
      this.#printed.add(notice)
    }
  }

  /** Prints the notices about single objects. */
  *flush(): NetworkRun<void> {
    const standIns: WrittenContainer[] = []
    const changed: WrittenContainer[] = []
    for (const written of this.#unchecked.splice(0)) {
      const { notices, ...found } = yield* imageNotices(written)
      const images = found.standIns.map(({ container }) => container.image ?? "")
      const standIn = images.at(-1)
      standIns.push(...found.standIns)
      changed.push(...found.changed)
      yield* rememberStandIns(written.object, images, written.isNew)
      this.#objects.push(written.object)
      if (standIn) this.#standIns.set(written.object, standIn)
      yield* this.print([
        ...notices,
        ...nginxNotices(written),
        ...metricNotices(written.object),
        ...(yield* customResourceNotices(written)),
      ])
    }
    yield* this.print(yield* standInNotices(standIns, changed, this.#objects))
  }

  /** Prints the notices about what has been written so far, which may explain why the command has to wait. */
  *beforeWaiting(): NetworkRun<void> {
    if (this.#unchecked.length === 0) return
    yield* this.flush()
    yield* this.print(yield* operatorNotices(this.#objects, this.#standIns))
  }

  /** Prints the notices that depend on everything that the command wrote. */
  *finish(lastWrite: Request | undefined): NetworkRun<void> {
    yield* this.flush()
    yield* this.print(yield* operatorNotices(this.#objects, this.#standIns))
    if (lastWrite) yield* this.print(yield* addonNotices(this.#objects, lastWrite))
  }
}

export const withNotices = (program: CallProgram["run"]): CallProgram["run"] =>
  function* (args) {
    // Notices send requests of their own, which would change the recordings of the profiles that lack this file.
    if (typeof (yield* readFile(gatewayControllerPath)) !== "string") return yield* program(args)
    const notifier = new Notifier()
    const run = program(args)
    let lastWrite: Request | undefined
    let isStreaming = false
    /** These follow the table that they are about. */
    const aboutUsage: string[] = []
    let step = run.next()
    function* perform(effect: Effect | NetworkEffect | KernelRequest): NetworkRun<unknown> {
      // Asking the registry closes the command's connection, so that waits while a stream is open.
      if (effect.type === "watch" && !isStreaming) yield* notifier.flush()
      if (effect.type === "sleep" && !isStreaming) yield* notifier.beforeWaiting()
      if (effect.type === "watch" || effect.type === "unwatch") isStreaming = effect.type === "watch"
      const result = yield effect
      if (effect.type === "http") {
        const written = writtenBy(effect.request, result as Outcome)
        notifier.add(written)
        yield* notifier.print(endpointNotices(effect.request, result as Outcome))
        lastWrite = written?.request ?? lastWrite
        aboutUsage.push(...(yield* usageNotices(effect.request, result as Outcome)))
      } else if (effect.type === "listed") yield* notifier.print(yield* listingNotices(effect.listing))
      else if (effect.type === "out" && effect.stream === "stderr")
        for (const line of effect.text.match(missingKind) ?? []) yield* notifier.print(yield* missingKindNotices(line))
      return result
    }
    while (!step.done) {
      let result: unknown
      try {
        result = yield* perform(step.value)
      } catch (error) {
        // An interrupt is meant for the program.
        step = run.throw(error)
        continue
      }
      step = run.next(result)
    }
    yield* notifier.print(aboutUsage)
    yield* notifier.finish(lastWrite)
    return step.value
  }
