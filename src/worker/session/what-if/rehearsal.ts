import { deepFreeze } from "../../../core/base/freeze.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { micros, millis, minutes, seconds, type Micros } from "../../../core/base/time.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { viewScenarioRun } from "../../../world/scenarios/view.ts"
import type { History } from "../../history/history.ts"
import type { ReplayWarning } from "../../protocol/what-if.ts"
import { runThrough, scratchCopy, type ScratchCopy } from "../scratch-copy.ts"
import { connectionLost } from "../terminal-output.ts"
import { podWordsIn, replacePodWords, ReplicaPairs, replicasIn, type Replica } from "../../../world/history/replicas.ts"
import { runnerStateIn } from "../../../world/scenarios/run-state.ts"

/** A command that still runs after this time is taken to be valid. */
const commandWait = seconds(3)
const setupWait = minutes(10)
const errorLengthMax = 1_000

/** Tries changed inputs in copies of the current branch, so that a new branch is complete and valid when it is added. */
export class Rehearsal {
  readonly #history: History
  readonly #turn: () => Promise<void>

  /** `turn` lets other work run. It stops the rehearsal by throwing. */
  constructor(history: History, turn: () => Promise<void>) {
    this.#history = history
    this.#turn = turn
  }

  /** What a command prints if it fails at once. */
  async commandError({ at, to, body }: Input): Promise<string | undefined> {
    if (body.type !== "terminal/line") return undefined
    return this.#inCopyBefore(at, async (copy) => {
      copy.enter(to, body)
      const command = copy.command(body.run)
      const exit = (): number | undefined => (command?.isLost ? connectionLost : command?.exit)
      while (exit() === undefined && copy.now < at + commandWait) await runThrough(copy, copy.now + millis(100))
      if (!exit()) return undefined
      return copy.printedBy(body.run, "stderr").trim().slice(0, errorLengthMax) || `exit code ${exit()}`
    })
  }

  /** When the clock of the scenario that this input starts begins to run. That depends on its manifests. */
  clockStart({ at, to, body }: Input): Promise<Result<Micros>> {
    return this.#inCopyBefore(at, async (copy) => {
      copy.enter(to, body)
      while (copy.now < at + setupWait) {
        await runThrough(copy, copy.now + seconds(1))
        const runner = runnerStateIn(copy.kernel)
        const run = runner && viewScenarioRun(runner, copy.now)
        if (run?.status === "broken") return refusal(run.why)
        if (run?.startedAt !== undefined) return success(run.startedAt)
      }
      return refusal("the workloads did not become ready")
    })
  }

  /**
   * Makes inputs name the Pods of their own run. They replace the current branch's from the first one's number on.
   * The copy runs only as far as the last input that names a Pod.
   */
  async withOwnPods(
    planned: readonly Input[],
  ): Promise<{ readonly inputs: readonly Input[]; readonly warnings: readonly ReplayWarning[] }> {
    const named = await this.#podsNamedBy(planned.slice(1))
    return this.#inCopyBefore(planned[0]?.at ?? this.#history.now, async (copy) => {
      const pairs = new ReplicaPairs()
      const inputs = planned.slice(0, 1)
      const warnings: ReplayWarning[] = []
      let submitted = 0
      for (const input of planned.slice(1)) {
        const replacements = new Map<string, string>()
        for (const pod of named.get(input) ?? []) {
          for (const { at, to, body } of inputs.slice(submitted)) {
            await runThrough(copy, at - 1)
            copy.enter(to, body)
            submitted++
          }
          await runThrough(copy, input.at - 1)
          const counterpart = pairs.counterpartOf(pod, replicasIn(copy.kernel))
          if (counterpart) replacements.set(pod.name, counterpart.name).set(pod.ip, counterpart.ip || pod.ip)
          else warnings.push({ type: "noPod", at: input.at, pod: pod.name })
        }
        const body =
          replacements.size > 0 ? replacePodWords(input.body, (word) => replacements.get(word) ?? word) : input.body
        inputs.push(deepFreeze({ ...input, body }))
      }
      return { inputs, warnings }
    })
  }

  /** The Pods that each input named in the first run. */
  async #podsNamedBy(inputs: readonly Input[]): Promise<ReadonlyMap<Input, readonly Replica[]>> {
    const { branch } = this.#history
    const mentions = inputs.flatMap((input) => {
      const words = podWordsIn(input.body)
      const original = branch.inputs[input.number - 1]
      return words.size > 0 && original ? [{ input, words, at: original.at }] : []
    })
    const named = new Map<Input, readonly Replica[]>()
    if (!mentions[0]) return named
    return this.#inCopyBefore(mentions[0].at, async (copy) => {
      for (const { input, words, at } of mentions) {
        await runThrough(copy, at - 1)
        named.set(
          input,
          replicasIn(copy.kernel).filter(({ name, ip }) => words.has(name) || words.has(ip)),
        )
      }
      return named
    })
  }

  async #inCopyBefore<T>(at: Micros, read: (copy: ScratchCopy) => Promise<T>): Promise<T> {
    const world = await this.#history.scratch(this.#history.branch.id, micros(at - 1), this.#turn)
    try {
      return await read(scratchCopy(world, this.#turn))
    } finally {
      world.close()
    }
  }
}
